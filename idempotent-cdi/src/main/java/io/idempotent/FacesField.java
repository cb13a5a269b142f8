// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import jakarta.faces.component.UIComponent;
import jakarta.faces.component.UIForm;
import jakarta.faces.component.UIOutput;
import jakarta.faces.component.UIViewRoot;
import jakarta.faces.component.html.HtmlInputHidden;
import jakarta.faces.context.FacesContext;
import jakarta.faces.context.PartialViewContext;

import org.jspecify.annotations.Nullable;

/**
 * A hidden field of a Faces page, during one request. Faces is optional, so only the nested class refers to it.
 *
 * @param viewId identifies the page
 * @param clientId identifies the field on its page, and differs between the rows of a table
 * @param postedValue what the request has posted for the field, even if Faces does not execute the field
 * @param hasOwnId whether the page gives the field an id. Otherwise Mojarra renders none, and Ajax cannot find it
 * @param isInPostingForm whether a component of the field's own form has sent this request by Ajax
 */
record FacesField(
        String viewId, String clientId, @Nullable String postedValue, boolean hasOwnId, boolean isInPostingForm) {
    private static final boolean HAS_FACES = hasFaces();

    /** Returns the hidden field that Faces is processing on this thread, if there is one. */
    static @Nullable FacesField findCurrent() {
        return HAS_FACES ? Api.findCurrent() : null;
    }

    /** Returns whether the client id has the index of a row. No component's id can begin with a digit. */
    boolean isInRow() {
        return Stream.of(clientId.split(Pattern.quote(Api.findSeparator()), -1)).anyMatch(part -> part.matches("\\d+"));
    }

    /** Adds this field to the components that the response to an Ajax request renders. */
    void redraw() {
        if (hasOwnId) {
            Api.redraw(clientId);
        }
    }

    /** Lets the page load the script that ties its ids to the browser's history. */
    void addScript() {
        Api.addScript();
    }

    private static boolean hasFaces() {
        try {
            Api.link();
            return true;
        } catch (LinkageError absent) {
            return false;
        }
    }

    /** No signature has a type of Faces, because containers inspect the methods of every class in the jar. */
    private static final class Api {
        private static final String SCRIPT_ID = "idempotentFormScript";

        private Api() {}

        /** Fails without Faces, and also if a unit test has only the API's jar, which needs classes of Mojarra. */
        static void link() {
            FacesContext.getCurrentInstance();
        }

        static @Nullable FacesField findCurrent() {
            FacesContext faces = FacesContext.getCurrentInstance();
            if (faces == null || !(UIComponent.getCurrentComponent(faces) instanceof HtmlInputHidden field)) {
                return null;
            }
            String clientId = field.getClientId(faces);
            // A link must not choose the id of a new form.
            String posted = faces.isPostback()
                    ? faces.getExternalContext().getRequestParameterMap().get(clientId)
                    : null;
            boolean hasOwnId = !field.getId().startsWith(UIViewRoot.UNIQUE_ID_PREFIX);
            return new FacesField(faces.getViewRoot().getViewId(), clientId, posted, hasOwnId, isInPostingForm());
        }

        private static boolean isInPostingForm() {
            FacesContext faces = FacesContext.getCurrentInstance();
            UIComponent form = UIComponent.getCurrentComponent(faces);
            while (form != null && !(form instanceof UIForm)) {
                form = form.getParent();
            }
            String source = faces.getExternalContext().getRequestParameterMap().get("jakarta.faces.source");
            return faces.isPostback()
                    && form != null
                    && source != null
                    && source.startsWith(form.getClientId(faces) + findSeparator());
        }

        /**
         * Faces renders the script at the end of a form, because the head may already be sent. An Ajax response gets none,
         * because the script would take the redrawn page for one that is loading.
         */
        static void addScript() {
            FacesContext faces = FacesContext.getCurrentInstance();
            UIViewRoot view = faces.getViewRoot();
            boolean hasScript = view.equals(faces.getAttributes().put(SCRIPT_ID, view));
            if (hasScript || faces.getPartialViewContext().isAjaxRequest()) {
                return;
            }
            UIOutput script = new UIOutput();
            script.setId(SCRIPT_ID);
            script.setTransient(true);
            script.setRendererType("jakarta.faces.resource.Script");
            script.getAttributes().putAll(Map.of("library", "idempotent", "name", "form.js"));
            if (faces.isPostback()) {
                script.getPassThroughAttributes().put("data-posted", "true");
            }
            view.addComponentResource(faces, script, "form");
        }

        static String findSeparator() {
            return String.valueOf(FacesContext.getCurrentInstance().getNamingContainerSeparatorChar());
        }

        static void redraw(String clientId) {
            FacesContext faces = FacesContext.getCurrentInstance();
            if (faces == null) {
                return;
            }
            PartialViewContext response = faces.getPartialViewContext();
            if (response.isAjaxRequest() && !response.isRenderAll()) {
                response.getRenderIds().add(clientId);
            }
        }
    }
}
