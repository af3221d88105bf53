-- SPDX-License-Identifier: GPL-3.0-or-later
CREATE TABLE orders (customer BIGINT, amount BIGINT)
WITH ('connector' = 'filesystem', 'format' = 'csv', 'path' = '${input}/orders');

CREATE TABLE customers (id BIGINT, region BIGINT, discount BIGINT)
WITH ('connector' = 'filesystem', 'format' = 'csv', 'path' = '${input}/customers');

CREATE TABLE invoices (region BIGINT, total BIGINT)
WITH ('connector' = 'filesystem', 'format' = 'csv', 'path' = '${output}');

INSERT INTO invoices
SELECT region, slow(SUM(slow(spent - discount, 80)), 240)
FROM (SELECT customer, SUM(slow(amount, 16)) AS spent FROM orders GROUP BY customer)
JOIN customers ON customer = id
GROUP BY region;
