-- SET 'parallelism.default' = '1';
SET 'execution.runtime-mode' = 'batch';
SET restart-strategy.type = fixed-delay; /* until the input is complete */
SET 'pipeline.name' = 'it''s nightly';
RESET 'pipeline.name';
INSERT INTO `totals` SELECT ';' FROM sales;
