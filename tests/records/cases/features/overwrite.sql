-- SPDX-License-Identifier: GPL-3.0-or-later
CREATE TABLE visits (page STRING)
WITH ('connector' = 'filesystem', 'path' = 'hdfs:///visits', 'format' = 'csv');
CREATE TABLE totals (page STRING, n BIGINT)
WITH ('connector' = 'filesystem', 'path' = 'hdfs:///totals', 'format' = 'csv');
INSERT OVERWRITE totals SELECT page, COUNT(*) FROM visits GROUP BY page;
