-- Migration 4, optional. The library never runs it. Nodes of earlier releases keep working.
-- It drops an index that each call writes once or twice. The scan for expired leases then uses ix_idem_expiry.
-- schema.sql still creates that index, but a table that the library creates does not have it.
-- No row is rewritten. The statement waits for open transactions, and calls queue behind it: under load, set lock_wait_timeout first.
-- Only MariaDB reads IF EXISTS. MySQL reports a missing index if the script has run before.
ALTER TABLE idempotency_reservation DROP INDEX /*M! IF EXISTS */ ix_idem_lease_end;
