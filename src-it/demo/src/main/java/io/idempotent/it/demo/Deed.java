// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.demo;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;

import io.idempotent.it.SampleClient.Method;

/** One scenario that a visitor has run on both methods, and what has become of it. Thread-safe. */
final class Deed {
    private final String channel;
    private final String number;

    /** The shop's last response from each method. Only a charge has any. */
    private final Map<Method, Answer> answers = new ConcurrentHashMap<>();

    /** The note of the library's record, which names the decisions of operators. */
    private volatile String note = "";

    /** Creates a deed whose ledger rows have the given channel and number. */
    Deed(String channel, String number) {
        this.channel = channel;
        this.number = number;
    }

    String channel() {
        return channel;
    }

    String number() {
        return number;
    }

    boolean isCharge() {
        return channel.equals("charges");
    }

    Answer answer(Method method) {
        return answers.getOrDefault(method, Answer.NONE);
    }

    void receive(Method method, Answer answer) {
        answers.put(method, answer);
    }

    void setNote(String note) {
        this.note = note;
    }

    String body() {
        return Json.createObjectBuilder()
                .add("number", number)
                .add("amount", 49)
                .build()
                .toString();
    }

    long rows(List<JsonObject> entries) {
        return own(entries).size();
    }

    private List<JsonObject> own(List<JsonObject> entries) {
        return entries.stream()
                .filter(entry -> entry.getString("notifyId").equals(number))
                .toList();
    }

    JsonObjectBuilder json(Map<Method, List<JsonObject>> books) {
        JsonObjectBuilder json = Json.createObjectBuilder();
        books.forEach((method, entries) -> json.add(method.book(), rows(entries)));
        Answer answer = answers.get(Method.GUARDED);
        if (answer == null) {
            return json;
        }
        List<JsonObject> charged = own(books.getOrDefault(Method.GUARDED, List.of()));
        return json.add("answer", answer.text())
                .add("fate", answer.fate(charged.size(), note).name())
                .add("childKey", charged.isEmpty() ? "" : charged.getFirst().getString("documentNo"));
    }
}
