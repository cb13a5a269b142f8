// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.http;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.idempotent.internal.bridge.EarlierFingerprints;
import io.idempotent.internal.protocol.operation.Call;
import io.idempotent.internal.protocol.operation.Call.Payload;
import io.idempotent.internal.protocol.operation.Definition;
import io.idempotent.internal.protocol.operation.Operation;
import io.idempotent.internal.protocol.store.KeyText;
import io.idempotent.internal.support.settings.Settings;
import io.idempotent.internal.value.outcome.KeySecret;
import io.idempotent.internal.value.outcome.OutcomeCipher;
import io.idempotent.spi.Fingerprint;
import io.idempotent.spi.Reservation.Origin;

/**
 * Lets a header key or token encrypt its own record. The record then has keyed fingerprints, an encrypted outcome, and
 * a hash in place of the key. If the key is random, a reader of the store can test no password and read no response.
 *
 * <p>A call matches both an encrypted and a readable record, whichever it would write itself. So a retry survives an
 * upgrade and a change of the settings.
 *
 * @param isInStoreBean whether an operation has its records in a store of the application. Such a store cannot keep a
 *     record from older nodes, which would take a retry for another request
 */
public record RecordEncryption(Settings.Records settings, Predicate<Operation> isInStoreBean) {
    /**
     * Returns the size of an operation's largest result. The bytes that a client's key adds count against the setting,
     * because startup requires room in the column only for those of a configured key.
     */
    public static int maxResult(Definition definition, Settings settings) {
        boolean isByClient = !definition.type().isFromArguments()
                && settings.encryption().primary().isEmpty();
        return Math.max(1, settings.maxResult() - (isByClient ? OutcomeCipher.CLIENT_OVERHEAD : 0));
    }

    /** Returns the call as its store sees it. */
    public Call apply(Call call, String key) {
        Operation operation = call.operation();
        if (isInStoreBean.test(operation)) {
            return call;
        }
        KeySecret secret = new KeySecret(call.digest(), key);
        // An operator or a reconciler reads these keys from the record, and so could everybody else.
        boolean needsKeyText = (settings.storesKeys() && settings.showsKeys()) || operation.reconciles();
        return needsKeyText ? readable(call, secret) : encrypted(call, secret);
    }

    private static Call readable(Call call, KeySecret secret) {
        Operation operation = call.operation();
        Payload plain = call.payload();
        return new Call(
                operation.with(operation.cipher().decryptingWith(secret)),
                call.key(),
                new Payload(plain.fingerprint(), plain.byName(), inBothForms(plain, secret), earlier(plain, secret)),
                call.timing(),
                call.source());
    }

    private Call encrypted(Call call, KeySecret secret) {
        Operation operation = call.operation();
        Payload plain = call.payload();
        Payload keyed = new Payload(
                secret.keyed(plain.fingerprint()),
                plain.byName().map(secret::keyed),
                inBothForms(plain, secret),
                earlier(plain, secret));
        return new Call(
                operation.with(operation.cipher().encryptingWith(secret)),
                settings.storesKeys() ? withHashedText(call.key()) : call.key(),
                keyed,
                call.timing(),
                call.source());
    }

    static Call.Key withHashedText(Call.Key key) {
        Origin origin = key.origin();
        Origin hashed = new Origin(origin.tenant(), origin.operation(), KeyText.hashed(origin.key()));
        return new Call.Key(key.digest(), hashed, key.usableUntil(), key.commitsAsync());
    }

    private static List<Fingerprint> inBothForms(Payload payload, KeySecret secret) {
        Stream<Fingerprint> own = Stream.concat(Stream.of(payload.fingerprint()), payload.byName().stream());
        Stream<Fingerprint> all = Stream.concat(own, payload.alternatives().stream());
        // A call that is compared by name also matches a record without a payload, which a store cannot see if keyed.
        Stream<Fingerprint> noPayload = payload.byName().stream().map(_ -> secret.keyed(Fingerprint.NONE));
        return Stream.concat(all.flatMap(plain -> Stream.of(plain, secret.keyed(plain))), noPayload)
                .toList();
    }

    private static EarlierFingerprints earlier(Payload payload, KeySecret secret) {
        EarlierFingerprints plain = payload.earlier();
        return plain.equals(EarlierFingerprints.NONE)
                ? plain
                : (isStored, isByName) -> plain.compare(inEitherForm(isStored, secret), inEitherForm(isByName, secret));
    }

    private static Predicate<Fingerprint> inEitherForm(Predicate<Fingerprint> isStored, KeySecret secret) {
        return plain -> isStored.test(secret.keyed(plain)) || isStored.test(plain);
    }
}
