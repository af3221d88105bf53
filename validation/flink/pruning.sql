-- SPDX-License-Identifier: GPL-3.0-or-later
CREATE TABLE numbers (id BIGINT, amount BIGINT)
WITH ('connector' = 'filesystem', 'path' = '${input}', 'format' = 'csv');
CREATE TABLE copies (id BIGINT, amount BIGINT)
WITH ('connector' = 'filesystem', 'path' = '${output}', 'format' = 'csv');
CREATE CATALOG lake WITH ('type' = 'paimon', 'warehouse' = '${output}-lake');
CREATE TABLE lake.`default`.facts (id BIGINT, amount BIGINT, part BIGINT) PARTITIONED BY (part)
WITH ('file.format' = 'avro', 'sink.parallelism' = '1', 'scan.parallelism' = '4');
INSERT INTO lake.`default`.facts
SELECT n.id, n.amount, p.id FROM numbers n, numbers p WHERE p.id < 4;
-- The filter keeps one of the four partitions.
INSERT INTO copies SELECT f.id, f.amount FROM lake.`default`.facts f JOIN numbers d ON f.part = d.id
WHERE d.amount = 37 AND slow(f.amount, 30) >= 0;
