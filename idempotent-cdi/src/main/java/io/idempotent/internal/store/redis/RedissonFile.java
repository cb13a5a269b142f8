// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.redis;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;
import org.redisson.config.ConfigSupport;

/**
 * The file of {@code idempotent.redis.config-file}. Each fault in it is an {@link IllegalArgumentException} that names
 * the file. That exception has no cause, because the errors of Redisson's parser quote the file with its passwords.
 */
record RedissonFile(String path) {

    /** Creates a client that connects at its first command. */
    RedissonClient createClient() {
        Config config = parse(read()).setLazyInitialization(true);
        new RedissonAddresses(config).findProblem().ifPresent(problem -> {
            throw reject(problem);
        });
        try {
            return Redisson.create(config);
        } catch (IllegalArgumentException wrong) {
            // With valid addresses, Redisson only reports a missing property or a pool size here.
            throw reject(String.valueOf(wrong.getMessage()));
        }
    }

    private String read() {
        try {
            return Files.readString(Path.of(path));
        } catch (CharacterCodingException otherEncoding) {
            throw reject("its encoding is not UTF-8; save it as UTF-8");
        } catch (NoSuchFileException missing) {
            throw reject("it does not exist; name a file in the file system, and not on the class path");
        } catch (IOException unreadable) {
            throw reject("it cannot be read (" + unreadable + "); name a file that the server's user may read");
        }
    }

    private Config parse(String yaml) {
        Config config;
        try {
            // A misspelled "database" would hide the records. Redisson skips unknown properties, unless it is told to
            // ignore their case.
            config = new ConfigSupport(true).fromYAML(yaml, Config.class);
        } catch (RuntimeException wrong) {
            throw reject(YamlErrors.explain(wrong, yaml));
        }
        if (config == null) {
            throw reject("it has no property; add a section such as 'singleServerConfig'");
        }
        return config;
    }

    private IllegalArgumentException reject(String explanation) {
        return new IllegalArgumentException(
                "the file " + path + " of idempotent.redis.config-file cannot be used: " + explanation);
    }
}
