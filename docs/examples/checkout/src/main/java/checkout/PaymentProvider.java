// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package checkout;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** What the checkout needs from a provider. A decline is a result; a {@link ProviderException} leaves the outcome open. */
public interface PaymentProvider {
    /** A request that cannot be found after this time will never take effect. Ask your provider for its value. */
    Duration LONGEST_DELAY = Duration.ofMinutes(10);

    Charge charge(String key, String order, int round, long cents, String card);

    /** The provider declines a refund that exceeds what is left of the charge. */
    Refund refund(String key, String charge, String number, long cents);

    /** The result is empty only if the provider confirms that it has no charge with this key. */
    Optional<Charge> findCharge(String key);

    /** The result is empty only if the provider confirms that it has no refund with this key. */
    Optional<Refund> findRefund(String key);

    Charge getCharge(String id);

    List<Refund> getRefunds(String charge);
}
