-- SPDX-License-Identifier: GPL-3.0-or-later
-- TPC-H's tables. Each line of their files ends with a delimiter, which gives the column `rest`.
CREATE TABLE lineitem (
  l_orderkey BIGINT, l_partkey BIGINT, l_suppkey BIGINT, l_linenumber INT, l_quantity BIGINT,
  l_extendedprice DECIMAL(12, 2), l_discount STRING, l_tax STRING, l_returnflag STRING,
  l_linestatus STRING, l_shipdate STRING, l_commitdate STRING, l_receiptdate STRING,
  l_shipinstruct STRING, l_shipmode STRING, l_comment STRING, rest STRING)
WITH ('connector' = 'filesystem', 'format' = 'csv', 'csv.field-delimiter' = '|',
      'path' = '${input}/lineitem');

CREATE TABLE orders (
  o_orderkey BIGINT, o_custkey BIGINT, o_orderstatus STRING, o_totalprice STRING,
  o_orderdate STRING, o_orderpriority STRING, o_clerk STRING, o_shippriority STRING,
  o_comment STRING, rest STRING)
WITH ('connector' = 'filesystem', 'format' = 'csv', 'csv.field-delimiter' = '|',
      'path' = '${input}/orders');

CREATE TABLE customer (
  c_custkey BIGINT, c_name STRING, c_address STRING, c_nationkey BIGINT, c_phone STRING,
  c_acctbal STRING, c_mktsegment STRING, c_comment STRING, rest STRING)
WITH ('connector' = 'filesystem', 'format' = 'csv', 'csv.field-delimiter' = '|',
      'path' = '${input}/customer');

CREATE TABLE shipping (nation BIGINT, shipmode STRING, cents BIGINT, late BIGINT, letters BIGINT)
WITH ('connector' = 'filesystem', 'format' = 'csv', 'path' = '${output}');

INSERT INTO shipping
SELECT c_nationkey, shipmode, SUM(cents), SUM(late), SUM(CAST(CHAR_LENGTH(remark) AS BIGINT))
FROM (
  SELECT o_custkey, REPLACE(l_shipmode, ' ', '_') AS shipmode,
         SUM(CAST(l_extendedprice * 100 AS BIGINT)) AS cents,
         SUM(CAST(IF(l_receiptdate > l_commitdate, 1, 0) AS BIGINT)) AS late,
         MAX(l_comment) AS remark
  FROM lineitem JOIN orders ON l_orderkey = o_orderkey
  GROUP BY o_custkey, l_shipmode)
JOIN customer ON o_custkey = c_custkey
GROUP BY c_nationkey, shipmode;
