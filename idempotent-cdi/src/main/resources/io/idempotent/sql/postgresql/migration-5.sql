-- Migration 5. Nodes that do not know the sequence keep working. It blocks no call, and needs no restart.
-- A call in its caller's transaction restores lastval() with this sequence. It holds no data.
-- The application's user needs USAGE and UPDATE on it.
CREATE SEQUENCE IF NOT EXISTS idempotency_lastval MINVALUE -9223372036854775808 CYCLE
  OWNED BY idempotency_lease.reservation_id;
