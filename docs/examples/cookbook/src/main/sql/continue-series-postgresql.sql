-- Lets a series of DocumentNumbers continue after the numbers that the application has issued, on PostgreSQL.
-- Change only the query named issued. It may return a row for each series and tenant.
-- If the last number was 20061, the next one is 20062.
-- With a TenantResolver, select a row for each tenant, with its id in place of NULL.
-- The statement never lowers a series, so it may run again.
INSERT INTO idempotency_series (digest, tenant_id, series, last_number)
WITH issued AS (
  SELECT 'delivery-note' AS series, NULL AS tenant, MAX(note_number) AS last_number FROM delivery_note
),
encoded AS (
  SELECT issued.*, convert_to(series::text, 'UTF8') AS s, convert_to(tenant::text, 'UTF8') AS t FROM issued
)
-- The library finds a series by this digest, which docs/internals/digest.md defines.
SELECT sha256('idempotent/digest/1'::bytea
           || COALESCE(decode('01', 'hex') || int4send(length(t)) || t, decode('00', 'hex'))
           || decode('0000000010', 'hex') || 'document numbers'::bytea
           || decode('0000000154', 'hex') || int4send(length(s)) || s),
       COALESCE(tenant::text, '-'), series, COALESCE(last_number, 0)
FROM encoded
ON CONFLICT (digest) DO UPDATE SET last_number = GREATEST(idempotency_series.last_number, EXCLUDED.last_number);
