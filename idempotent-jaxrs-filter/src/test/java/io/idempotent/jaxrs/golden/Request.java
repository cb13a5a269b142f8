// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.golden;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;

import io.idempotent.jaxrs.fixtures.GoldenServer;

import static io.idempotent.jaxrs.golden.GoldenFiles.JSON;

/** A request to the application. Here and in responses a body is a string of one character a byte. */
record Request(String method, String path, Map<String, String> headers, String body) {
    static final String KEY = "Idempotency-Key";
    private static final List<String> COMPARED = List.of("Content-Type", "Location", "ETag", "Idempotent-Replayed");

    static Request post(String path) {
        return new Request("POST", path, Map.of(), "");
    }

    static Request of(JsonObject json) {
        Map<String, String> headers = new TreeMap<>();
        JsonObject listed = json.getJsonObject("headers");
        listed.keySet().forEach(name -> headers.put(name, listed.getString(name)));
        return new Request(json.getString("method"), json.getString("path"), headers, json.getString("body"));
    }

    Request withMethod(String other) {
        return new Request(other, path, headers, body);
    }

    Request withHeader(String name, String value) {
        Map<String, String> more = new TreeMap<>(headers);
        more.put(name, value);
        return new Request(method, path, more, body);
    }

    Request withBody(String type, String content) {
        return new Request(method, path, headers, content).withHeader("Content-Type", type);
    }

    JsonObject toJson() {
        return JSON.createObjectBuilder()
                .add("method", method)
                .add("path", path)
                .add("headers", JSON.createObjectBuilder(new TreeMap<String, Object>(headers)))
                .add("body", body)
                .build();
    }

    /** The response, and how many idempotent methods ran for it. Of a problem document only the status counts. */
    JsonObject sendTo(GoldenServer server) throws IOException, InterruptedException {
        HttpRequest.Builder request = server.request(path)
                .method(method, HttpRequest.BodyPublishers.ofString(body, StandardCharsets.ISO_8859_1));
        headers.forEach(request::header);
        int before = server.runs();
        HttpResponse<byte[]> response = server.send(request);
        JsonObjectBuilder json =
                JSON.createObjectBuilder().add("runs", server.runs() - before).add("status", response.statusCode());
        if (!response.headers().firstValue("Content-Type").orElse("").startsWith("application/problem+json")) {
            COMPARED.forEach(name -> response.headers().firstValue(name).ifPresent(value -> json.add(name, value)));
            json.add("body", new String(response.body(), StandardCharsets.ISO_8859_1));
        }
        return json.build();
    }
}
