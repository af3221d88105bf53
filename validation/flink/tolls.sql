-- SPDX-License-Identifier: GPL-3.0-or-later
CREATE TABLE passages (vehicle BIGINT, fee BIGINT)
WITH ('connector' = 'filesystem', 'format' = 'csv', 'path' = '${input}/passages');

CREATE TABLE vehicles (id BIGINT, keeper BIGINT, axles BIGINT)
WITH ('connector' = 'filesystem', 'format' = 'csv', 'path' = '${input}/vehicles');

CREATE TABLE tolls (district BIGINT, total BIGINT)
WITH ('connector' = 'filesystem', 'format' = 'csv', 'path' = '${output}');

INSERT INTO tolls
SELECT MOD(keeper, 1200), slow(SUM(due), 800)
FROM (
  SELECT keeper, slow(SUM(slow(fee * axles, 110)), 600) AS due
  FROM (SELECT vehicle, slow(fee, 40) AS fee FROM passages)
  JOIN (SELECT id, keeper, slow(axles, 80) AS axles FROM vehicles) ON vehicle = id
  GROUP BY keeper)
GROUP BY MOD(keeper, 1200);
