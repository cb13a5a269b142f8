// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package webhooks;

import java.math.BigDecimal;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;

/** The retention exceeds the refund period, at whose end Alipay reports the trade again. */
@ApplicationScoped
public class AlipayTrades {
    @Inject
    Ledger ledger;

    @Transactional
    @Idempotent(
            name = "alipay-trade",
            key = "#{trade}",
            payload = {"#{order}", "#{amount}"},
            retention = "3650d")
    public void book(String trade, String order, BigDecimal amount) {
        ledger.add(order, amount);
    }
}
