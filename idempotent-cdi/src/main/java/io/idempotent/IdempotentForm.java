// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

import java.util.UUID;
import java.util.regex.Pattern;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Named;

import org.jspecify.annotations.Nullable;

/**
 * Gives a server-rendered form a random id, which is the same for all submissions of that form. Bind a hidden field to
 * this bean, inject the bean, and pass {@link #submittedId()} to an idempotent method as its key.
 *
 * <pre>{@code
 * <h:inputHidden value="#{idempotentForm.hiddenField}"/>
 * }</pre>
 *
 * <p>The bean is request-scoped, so concurrent submissions cannot change each other's ids. A bean of any scope can
 * inject it. A servlet or an MVC controller calls {@link #setHiddenField} with the request's parameter.
 *
 * <p>The bean has no name if one of your beans has the same name, or if an EAR has several copies of the library. Then
 * let a getter of your page's bean return it.
 *
 * @since 1.6.0
 */
@Named("idempotentForm")
@RequestScoped
public class IdempotentForm {
    private static final Pattern ID = Pattern.compile("[\\w-]{1,64}");

    private volatile @Nullable String submittedId;
    private volatile @Nullable String renderedId;

    /** Creates the bean. Only the container and unit tests call this constructor. */
    public IdempotentForm() {
        // The id is created when a page first asks for it.
    }

    /**
     * Returns the id that this request has submitted. Use it as the key.
     *
     * @return the id, which is never a new one
     * @throws IllegalStateException if the request has submitted no valid id
     */
    public String submittedId() {
        String id = submittedId;
        if (id == null) {
            throw new IllegalStateException("The request has submitted no valid form id. Put"
                    + " <h:inputHidden value=\"#{idempotentForm.hiddenField}\"/> into the form. Its button must not be"
                    + " immediate, and with Ajax it needs execute=\"@form\". Without Faces, first pass the field's"
                    + " value to IdempotentForm.setHiddenField.");
        }
        return id;
    }

    /**
     * Gives the form in this request's response a new id, so that its next submission is a new call. The result of
     * {@link #submittedId()} does not change.
     */
    public void renew() {
        renderedId = null;
    }

    /**
     * Returns the value that the page renders into its hidden field. <b>Do not use it as a key</b>, because it can be a
     * new id. It needs no escaping in HTML.
     *
     * @return the submitted id; or a new one if the request has none, or after {@link #renew()}
     */
    public String getHiddenField() {
        String id = renderedId;
        if (id == null) {
            id = UUID.randomUUID().toString();
            renderedId = id;
        }
        return id;
    }

    /**
     * Receives the submitted value of the hidden field. Faces calls this method.
     *
     * @param value up to 64 ASCII letters, digits, hyphens and underscores. Any other value counts as no id
     */
    public void setHiddenField(@Nullable String value) {
        submittedId = value != null && ID.matcher(value).matches() ? value : null;
        renderedId = submittedId;
    }
}
