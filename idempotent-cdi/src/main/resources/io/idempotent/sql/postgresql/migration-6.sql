-- Migration 6. It replaces migration 5, and may also follow that one or schema.sql. It blocks no call, and needs no restart.
-- A call in its caller's transaction restores lastval() with this sequence. It holds no data, so every user may set it.
CREATE SEQUENCE IF NOT EXISTS idempotency_lastval MINVALUE -9223372036854775808 CYCLE;
GRANT USAGE, UPDATE ON SEQUENCE idempotency_lastval TO PUBLIC;
