// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.request;

import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.MediaType;

import io.idempotent.jaxrs.internal.replay.Resource;
import io.idempotent.spi.Fingerprint;

/**
 * Computes the fingerprints of one resource method's requests, for a service method that takes their key. Nobody knows
 * yet whether the resource will call such a method. So a request that cannot be compared is not rejected, and reaches
 * the resource unchanged. The service method then compares only its arguments. Thread-safe.
 */
public final class ServiceRequests {
    private final Resource resource;
    private final ComparisonRules rules;
    private final ServiceKeys keys;
    private final LongSupplier limit;
    private final boolean takesBody;

    /** The headers and cookies that the resource reads are compared, because the arguments can come from them. */
    public ServiceRequests(Resource resource, ComparisonCheck inputs, ServiceKeys keys, LongSupplier limit) {
        this.resource = resource;
        this.rules = ComparisonRules.of(resource).alsoComparing(inputs.findInputs());
        this.keys = keys;
        this.limit = limit;
        this.takesBody = RequestBody.isTakenBy(resource);
    }

    /** Returns whether a request has a key, and a body that can be read without taking it from the application. */
    public boolean isCompared(ContainerRequestContext request) {
        if (!keys.areIn(request)) {
            return false;
        }
        long length = RequestReader.length(request);
        if (!takesBody) {
            return length == 0 || (length < 0 && !announcesBody(request));
        }
        return length <= limit.getAsLong() && (length >= 0 || !isForm(request));
    }

    /** A servlet container may parse a form itself, so no part of a form that is too large could be given back. */
    private static boolean isForm(ContainerRequestContext request) {
        return MediaType.MULTIPART_FORM_DATA_TYPE.isCompatible(request.getMediaType())
                || MediaType.APPLICATION_FORM_URLENCODED_TYPE.isCompatible(request.getMediaType());
    }

    private static boolean announcesBody(ContainerRequestContext request) {
        return request.getMediaType() != null || request.getHeaderString("Transfer-Encoding") != null;
    }

    /**
     * Buffers the body of a request that {@link #isCompared}, and hands it on to the resource.
     *
     * @param closer gets the buffered body, and must close it when the request ends
     */
    public Optional<Fingerprint> read(ContainerRequestContext request, Consumer<SpooledBody> closer)
            throws IOException {
        long most = limit.getAsLong();
        if (isForm(request)) {
            SpooledBody form = RequestBody.read(request, resource, most)
                    .orElseThrow(() -> new IOException("The form is longer than its Content-Length"));
            closer.accept(form);
            return handOn(form, request, most);
        }
        InputStream source = request.getEntityStream();
        SpooledBody body = SpooledBody.readBeginning(source, most);
        closer.accept(body);
        if (body.size() > most) {
            request.setEntityStream(new SequenceInputStream(body.content(), source));
            return Optional.empty();
        }
        return handOn(body, request, most);
    }

    private Optional<Fingerprint> handOn(SpooledBody body, ContainerRequestContext request, long most)
            throws IOException {
        body.giveTo(request);
        try {
            return RequestFingerprints.compute(request, "", rules, body, most)
                    .map(both -> both.byValue().orElse(both.current()));
        } catch (MalformedBodyException forTheResourceToReject) {
            return Optional.empty();
        }
    }
}
