-- Releases the key of a call in doubt that had no effect, so that the next call runs.
-- Follow docs/operations/runbooks.md#settling-by-hand-with-sql, whose query returns the values of the last line.
-- The time is in Unix milliseconds. The new, random owner locks out an attempt that resumes late.
-- If no row changes, somebody else has touched the record, so read it again. Never set the state back to P.
UPDATE idempotency_reservation
SET state = 'R', owner = :sixteen_random_bytes, handled_at = :now_millis, verdict_note = 'by hand: who and why'
WHERE id = :id AND owner = :owner AND attempt = :attempt AND state = 'D' AND asked = :asked;
