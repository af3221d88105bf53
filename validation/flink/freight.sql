-- SPDX-License-Identifier: GPL-3.0-or-later
CREATE TABLE parcels (ship BIGINT, weight BIGINT)
WITH ('connector' = 'filesystem', 'format' = 'csv', 'path' = '${input}/parcels');

CREATE TABLE ships (id BIGINT, port BIGINT, rate BIGINT)
WITH ('connector' = 'filesystem', 'format' = 'csv', 'path' = '${input}/ships');

CREATE TABLE freight (coast BIGINT, fees BIGINT)
WITH ('connector' = 'filesystem', 'format' = 'csv', 'path' = '${output}');

INSERT INTO freight
SELECT MOD(port, 700), slow(SUM(fees), 130)
FROM (
  SELECT port, slow(SUM(slow(cargo * rate, 30)), 70) AS fees
  FROM (SELECT ship, SUM(slow(weight, 9)) AS cargo FROM parcels GROUP BY ship)
  JOIN (SELECT id, port, slow(rate, 12) AS rate FROM ships) ON ship = id
  GROUP BY port)
GROUP BY MOD(port, 700);
