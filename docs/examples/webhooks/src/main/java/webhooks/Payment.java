// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package webhooks;

import java.math.BigDecimal;

public record Payment(String id, String orderNo, BigDecimal amount, String status) {}
