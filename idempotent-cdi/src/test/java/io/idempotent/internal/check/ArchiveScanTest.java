// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.check;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static java.nio.charset.StandardCharsets.UTF_16;
import static org.assertj.core.api.Assertions.assertThat;

/** Finds the classes that deployment descriptors name. */
class ArchiveScanTest {
    @TempDir
    Path war;

    private Path file(String path) throws IOException {
        Files.createDirectories(war.resolve(path).getParent());
        return war.resolve(path);
    }

    private ArchiveIndex scan() {
        return ArchiveScan.index(Set.of(war.toUri().toString()));
    }

    @Test
    void namesInTextsAndAttributes_areFound_butNotThoseInComments() throws IOException {
        Files.writeString(
                file("WEB-INF/web.xml"),
                "<web-app><!-- shop.Old --><servlet-class><![CDATA[shop.Till]]></servlet-class></web-app>",
                UTF_16);
        Files.writeString(file("META-INF/batch-jobs/close.xml"), "\uFEFF<job><batchlet ref='shop.Close'/></job>");
        Files.writeString(file("META-INF/web-fragment.xml"), "");

        ArchiveIndex index = scan();

        assertThat(index.inDescriptors()).contains("shop.Till", "shop.Close").doesNotContain("shop.Old");
        assertThat(index.warnings()).isEmpty();
    }

    @Test
    void unreadableDescriptor_isAWarning_andTheOthersAreRead() throws IOException {
        Files.writeString(file("META-INF/batch-jobs/broken.xml"), "<job><step></job>");
        Files.writeString(file("META-INF/batch-jobs/close.xml"), "<job><batchlet ref='shop.Close'/></job>");

        ArchiveIndex index = scan();

        assertThat(index.inDescriptors()).contains("shop.Close");
        assertThat(index.warnings()).singleElement().asString().contains("IDEMPOTENT-392", "broken.xml", "step");
    }
}
