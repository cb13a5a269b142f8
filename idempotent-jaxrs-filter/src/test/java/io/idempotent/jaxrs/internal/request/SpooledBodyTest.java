// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.request;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Disks that are nearly full, and processes that have no descriptor left. */
class SpooledBodyTest {

    @Test
    void shortWrites_leaveNoHole() throws Exception {
        Sparing file = new Sparing();
        byte[] beginning = "beginning".getBytes(StandardCharsets.US_ASCII);
        byte[] rest = " and rest".getBytes(StandardCharsets.US_ASCII);

        SpooledBody.copy(beginning, new ByteArrayInputStream(rest), file, 100);

        assertThat(file.taken.toString(StandardCharsets.US_ASCII)).isEqualTo("beginning and rest");
    }

    @Test
    void bodyAboveTheLimit_isLeftInItsStream() throws Exception {
        Sparing file = new Sparing();
        ByteArrayInputStream rest = new ByteArrayInputStream(new byte[100_000]);

        SpooledBody.copy(new byte[10], rest, file, 15);

        assertThat(file.taken.size()).isBetween(16, 10_000).isEqualTo(100_010 - rest.available());
    }

    /** A folder cannot be opened either. */
    @Test
    void fileThatCannotBeOpened_isDeleted(@TempDir Path folder) throws Exception {
        Path closed = Files.createDirectory(folder.resolve("closed"));

        assertThatThrownBy(() -> SpooledBody.opened(closed)).isInstanceOf(IOException.class);

        assertThat(closed).doesNotExist();
    }

    /** Takes two bytes at a time. */
    private static final class Sparing implements WritableByteChannel {
        private final ByteArrayOutputStream taken = new ByteArrayOutputStream();

        @Override
        public int write(ByteBuffer bytes) {
            int taking = Math.min(2, bytes.remaining());
            for (int i = 0; i < taking; i++) {
                taken.write(bytes.get());
            }
            return taking;
        }

        @Override
        public boolean isOpen() {
            return true;
        }

        @Override
        public void close() {}
    }
}
