-- Lets a series of DocumentNumbers continue after the numbers that the application has issued, on MariaDB and MySQL.
-- Change only the query named issued. It may return a row for each series and tenant.
-- If the last number was 20061, the next one is 20062.
-- With a TenantResolver, select a row for each tenant, with its id in place of NULL.
-- The statement never lowers a series, so it may run again.
INSERT INTO idempotency_series (digest, tenant_id, series, last_number)
WITH issued AS (
  SELECT 'delivery-note' AS series, NULL AS tenant, MAX(note_number) AS last_number FROM delivery_note
),
encoded AS (
  SELECT CONVERT(series USING utf8mb4) AS s, CONVERT(tenant USING utf8mb4) AS t, COALESCE(last_number, 0) AS n
  FROM issued
)
-- The library finds a series by this digest, which docs/internals/digest.md defines.
SELECT UNHEX(SHA2(UNHEX(CONCAT(HEX('idempotent/digest/1'),
           COALESCE(CONCAT('01', LPAD(HEX(LENGTH(t)), 8, '0'), HEX(t)), '00'),
           '0000000010', HEX('document numbers'),
           '0000000154', LPAD(HEX(LENGTH(s)), 8, '0'), HEX(s))), 256)),
       COALESCE(t, '-'), s, n
FROM encoded
ON DUPLICATE KEY UPDATE last_number = GREATEST(idempotency_series.last_number, encoded.n);
