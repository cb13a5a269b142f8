// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.replay;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import io.idempotent.jaxrs.internal.replay.StoredResponse.Header;

/**
 * Writes and reads the headers of a stored response, in a form that earlier releases of this library can read too.
 * Those releases accept at most 100 header lines. So a longer list is stored as 99 ordinary lines, and one line that
 * holds all the others in Base64. Earlier releases never replay that last line, and send only the first 99.
 */
final class HeaderLines {
    private static final int READ_BY_EARLIER_RELEASES = 100;

    private HeaderLines() {}

    static void write(List<Header> headers, DataOutputStream out) throws IOException {
        out.writeShort(headers.size());
        for (Header header : headers) {
            out.writeUTF(header.name());
            out.writeUTF(header.value());
        }
    }

    static List<Header> read(DataInputStream in) throws IOException {
        List<Header> headers = new ArrayList<>();
        for (int count = in.readUnsignedShort(); count > 0; count--) {
            headers.add(new Header(in.readUTF(), in.readUTF()));
        }
        return headers;
    }

    static boolean mustBePacked(List<Header> headers) {
        return headers.size() > READ_BY_EARLIER_RELEASES;
    }

    static List<Header> packed(List<Header> headers) throws IOException {
        List<Header> ordered = mostImportantFirst(headers);
        List<Header> plain = new ArrayList<>(ordered.subList(0, READ_BY_EARLIER_RELEASES - 1));
        ByteArrayOutputStream rest = new ByteArrayOutputStream();
        write(ordered.subList(plain.size(), ordered.size()), new DataOutputStream(rest));
        plain.add(new Header(Replay.HEADER, Base64.getEncoder().encodeToString(rest.toByteArray())));
        return plain;
    }

    /**
     * Orders the header lines by importance, because earlier releases replay only the first 99. The first line of each
     * header comes before all repeated lines. Among the first lines, headers that describe the body, such as
     * {@code Location}, come first. The lines of one header keep their order.
     */
    private static List<Header> mostImportantFirst(List<Header> headers) {
        Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        List<Header> ordered = new ArrayList<>();
        List<Header> repeated = new ArrayList<>();
        headers.forEach(header -> (names.add(header.name()) ? ordered : repeated).add(header));
        ordered.sort(Comparator.comparing(header -> !ResponseHeaders.isOfBody(header.name())));
        ordered.addAll(repeated);
        return ordered;
    }

    static List<Header> unpacked(List<Header> stored) throws IOException {
        if (stored.size() != READ_BY_EARLIER_RELEASES) {
            throw new IOException("No packed headers");
        }
        List<Header> headers = new ArrayList<>(stored);
        try {
            byte[] rest = Base64.getDecoder()
                    .decode(headers.remove(headers.size() - 1).value());
            headers.addAll(read(new DataInputStream(new ByteArrayInputStream(rest))));
        } catch (IllegalArgumentException noBase64) {
            throw new IOException("No packed headers", noBase64);
        }
        return headers;
    }
}
