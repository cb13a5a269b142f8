#!/bin/sh
# Delivers one event as GitHub does: deliver.sh [URL]
body='{"action": "created", "sponsorship": {"node_id": "S-1", "tier": {"monthly_price_in_cents": 500}}}'
signature=$(printf %s "$body" | openssl dgst -sha256 -hmac "${GITHUB_SECRET:-change-me}" | sed 's/.* //')
curl -sSi "${1:-localhost:8080/webhooks/github}" -d "$body" \
  -H 'Content-Type: application/json' -H 'X-GitHub-Hook-ID: 1' -H 'X-GitHub-Delivery: d-1' \
  -H "X-Hub-Signature-256: sha256=$signature"
