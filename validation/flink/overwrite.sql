-- SPDX-License-Identifier: GPL-3.0-or-later
CREATE TABLE numbers (id BIGINT, amount BIGINT)
WITH ('connector' = 'filesystem', 'path' = '${input}', 'format' = 'csv');
CREATE TABLE copies (id BIGINT, amount BIGINT, part BIGINT) PARTITIONED BY (part)
WITH ('connector' = 'filesystem', 'path' = '${output}', 'format' = 'csv');
INSERT OVERWRITE copies SELECT id, slow(amount, 80), MOD(id, 40) FROM numbers;
