// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.archive.shop;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.Queue;

import io.idempotent.it.scenarios.ShutdownResource;

/** A consumer that runs into the shutdown. */
@MessageDriven(
        activationConfig =
                @ActivationConfigProperty(propertyName = "destinationLookup", propertyValue = HeldConsumer.QUEUE))
@JMSDestinationDefinition(name = HeldConsumer.QUEUE, interfaceName = "jakarta.jms.Queue", destinationName = "held")
public class HeldConsumer implements MessageListener {
    static final String QUEUE = "java:app/jms/held";

    @Inject
    ShutdownResource calls;

    @Override
    public void onMessage(Message message) {
        try {
            calls.consume(message.getBody(String.class));
        } catch (JMSException failure) {
            throw new EJBException(failure);
        }
    }

    /** Sends its messages. */
    @ApplicationScoped
    public static class Sender {
        @Inject
        JMSContext messages;

        @Resource(lookup = QUEUE)
        Queue queue;

        void send(@Observes ShutdownResource.Start start) {
            messages.createProducer().send(queue, start.key());
        }
    }
}
