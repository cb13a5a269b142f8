-- Marks a call in doubt as done, so that its duplicates get answer-gone. On PostgreSQL, write the result as '\x0104'.
-- Follow docs/operations/runbooks.md#settling-by-hand-with-sql, whose query returns the values of the last line.
-- The time is in Unix milliseconds. The new, random owner locks out an attempt that resumes late.
-- If no row changes, somebody else has touched the record, so read it again. Never set the state back to P.
UPDATE idempotency_reservation
SET state = 'S', result = X'0104', owner = :sixteen_random_bytes, handled_at = :now_millis,
    expires_at = :now_millis + (expires_at - reserved_at), verdict_note = 'by hand: who and why'
WHERE id = :id AND owner = :owner AND attempt = :attempt AND state = 'D' AND asked = :asked;
