-- Migration 2. Nodes that do not know the columns keep working.
-- fingerprint_by_name: the second fingerprint of a payload. of_method: 1 if the operation is an annotated method.
-- No row is rewritten. The statement waits for open transactions, and calls queue behind it: under load, set lock_timeout first.
ALTER TABLE idempotency_reservation
  ADD COLUMN IF NOT EXISTS fingerprint_by_name BYTEA,
  ADD COLUMN IF NOT EXISTS of_method SMALLINT;
