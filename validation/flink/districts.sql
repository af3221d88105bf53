-- SPDX-License-Identifier: GPL-3.0-or-later
CREATE TABLE trips (station BIGINT, fare BIGINT)
WITH ('connector' = 'filesystem', 'format' = 'csv', 'path' = '${input}/trips');

CREATE TABLE stations (id BIGINT, district BIGINT, fee BIGINT)
WITH ('connector' = 'filesystem', 'format' = 'csv', 'path' = '${input}/stations');

CREATE TABLE revenue (district BIGINT, amount BIGINT)
WITH ('connector' = 'filesystem', 'format' = 'csv', 'path' = '${output}');

INSERT INTO revenue
SELECT district, slow(SUM(slow(fare + fee, 10)), 150)
FROM (SELECT slow(station, 10) AS station, fare FROM trips) JOIN stations ON station = id
GROUP BY district;
