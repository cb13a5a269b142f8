// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.results;

import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

import jakarta.enterprise.context.ApplicationScoped;

import io.idempotent.spi.ResultCodec;
import org.eclipse.microprofile.config.ConfigProvider;

@ApplicationScoped
class EncryptedResults implements ResultCodec {
    private final ResultCodec json = ResultCodec.json();
    private final SecureRandom random = new SecureRandom();
    private final SecretKey key = new SecretKeySpec(
            Base64.getDecoder().decode(ConfigProvider.getConfig().getValue("results.key", String.class)), "AES");

    @Override
    public byte[] write(Object result, Type type) {
        byte[] nonce = new byte[12];
        random.nextBytes(nonce);
        byte[] secret = aes(Cipher.ENCRYPT_MODE, nonce, json.write(result, type));
        return ByteBuffer.allocate(12 + secret.length).put(nonce).put(secret).array();
    }

    @Override
    public Object read(byte[] content, Type type) {
        byte[] nonce = Arrays.copyOf(content, 12);
        return json.read(aes(Cipher.DECRYPT_MODE, nonce, Arrays.copyOfRange(content, 12, content.length)), type);
    }

    private byte[] aes(int mode, byte[] nonce, byte[] text) {
        try {
            Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
            cipher.init(mode, key, new GCMParameterSpec(128, nonce));
            return cipher.doFinal(text);
        } catch (GeneralSecurityException failure) {
            throw new IllegalStateException("A result cannot be encrypted or decrypted", failure);
        }
    }
}
