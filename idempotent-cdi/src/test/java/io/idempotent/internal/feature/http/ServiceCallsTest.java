// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.http;

import java.util.Arrays;

import io.idempotent.internal.protocol.StagedApplication;
import io.idempotent.internal.protocol.operation.Call;
import io.idempotent.internal.support.settings.Settings;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Fingerprint;
import io.idempotent.spi.Owner;
import io.idempotent.spi.Reservation;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** A service method's record matches by the same rules, whether the first call and its retry encrypt it or not. */
class ServiceCallsTest {
    private final StagedApplication application = new StagedApplication();

    /** A digit stands for a fingerprint: of the arguments, of the arguments by name, and of the request. 0 is none. */
    @ParameterizedTest
    @CsvSource({
        "123, 456, false, another call",
        "123, 126, true,  equal arguments",
        "123, 453, true,  an equal request",
        "120, 423, true,  a record without a request whose arguments are equal by name",
        "120, 453, false, a record without a request that has other arguments",
        "000, 123, true,  a record from before the method had arguments",
        "123, 000, true,  a method that no longer has arguments"
    })
    void retry_matchesInEachForm(String first, String retry, boolean matches, String what) {
        for (boolean showsKeysFirst : new boolean[] {true, false}) {
            for (boolean showsKeysLater : new boolean[] {true, false}) {
                Reservation stored = reserve(first, showsKeysFirst);

                assertThat(reserve(retry, showsKeysLater).matches(stored.fingerprint(), stored.secondFingerprint()))
                        .as("%s, with show-keys %s and then %s", what, showsKeysFirst, showsKeysLater)
                        .isEqualTo(matches);
            }
        }
    }

    private Reservation reserve(String digits, boolean showsKeys) {
        Call ofArguments =
                application.call(1, fingerprint(digits.charAt(0))).comparedByName(fingerprint(digits.charAt(1)));
        Call call = digits.charAt(2) == '0'
                ? ofArguments
                : ServiceCalls.comparedBy(fingerprint(digits.charAt(2)), ofArguments);
        return new RecordEncryption(new Settings.Records(true, showsKeys), _ -> false)
                .apply(call, "key")
                .reservation(Owner.fresh());
    }

    private static Fingerprint fingerprint(char digit) {
        byte[] bytes = new byte[Fingerprint.LENGTH];
        Arrays.fill(bytes, (byte) (digit == '0' ? 0 : 1 << (digit - '0')));
        return new Fingerprint(Bytes.of(bytes));
    }
}
