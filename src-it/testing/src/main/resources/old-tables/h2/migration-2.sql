-- Migration 2. Nodes that do not know the columns keep working.
-- fingerprint_by_name: the second fingerprint of a payload. of_method: 1 if the operation is an annotated method.
-- H2 copies the table to add a column, and locks it meanwhile.
ALTER TABLE idempotency_reservation ADD COLUMN IF NOT EXISTS fingerprint_by_name BINARY(16);
ALTER TABLE idempotency_reservation ADD COLUMN IF NOT EXISTS of_method SMALLINT;
