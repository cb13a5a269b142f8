// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.archive.module;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

import io.idempotent.Idempotent;

/** The idempotent message-driven bean of an EJB jar. */
@MessageDriven(
        activationConfig =
                @ActivationConfigProperty(propertyName = "destinationLookup", propertyValue = "java:/jms/queue/DLQ"))
public class Listener implements MessageListener {
    @Override
    @Idempotent(key = "#{message.JMSCorrelationID}")
    public void onMessage(Message message) {}
}
