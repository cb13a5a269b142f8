-- Migration 2. Nodes that do not know the columns keep working.
-- fingerprint_by_name: the second fingerprint of a payload. of_method: 1 if the operation is an annotated method.
-- The statement waits for open transactions, and calls queue behind it: under load, set lock_wait_timeout first.
-- Only MariaDB reads IF NOT EXISTS. MySQL reports a duplicate column if the script has run before.
ALTER TABLE idempotency_reservation
  ADD COLUMN /*M! IF NOT EXISTS */ fingerprint_by_name BINARY(16),
  ADD COLUMN /*M! IF NOT EXISTS */ of_method SMALLINT;
