-- Migration 3, optional. The library never runs it. Nodes of earlier releases keep working.
-- It keeps MySQL from splitting and merging the same pages again and again, which multiplies the redo log.
-- schema.sql does not include it, but a table that the library creates has it. It replaces the table's comment.
-- No row is rewritten. The statement waits for open transactions, and calls queue behind it: under load, set lock_wait_timeout first.
ALTER TABLE idempotency_reservation COMMENT = 'MERGE_THRESHOLD=40';
