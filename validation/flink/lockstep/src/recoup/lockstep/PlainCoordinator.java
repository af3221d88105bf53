// SPDX-License-Identifier: GPL-3.0-or-later
package recoup.lockstep;

import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.flink.runtime.jobgraph.OperatorID;
import org.apache.flink.runtime.operators.coordination.OperatorCoordinator;

/** The coordinator of a stage without splits. It has nothing but a state of some size. */
record PlainCoordinator(OperatorID id, boolean hasSnapshots, int stateBytes)
        implements OperatorCoordinator.Provider {
    @Override
    public OperatorID getOperatorId() {
        return id;
    }

    @Override
    public OperatorCoordinator create(OperatorCoordinator.Context context) {
        Map<String, Reflection.Answer> answers = new HashMap<>();
        for (Method method : OperatorCoordinator.class.getMethods()) {
            answers.put(method.getName(), arguments -> null);
        }
        answers.put("supportsBatchSnapshot", arguments -> hasSnapshots);
        answers.put("checkpointCoordinator", arguments -> snapshot(arguments[1]));
        return Reflection.stub(OperatorCoordinator.class, answers);
    }

    @SuppressWarnings("unchecked")
    private boolean snapshot(Object result) {
        return ((CompletableFuture<byte[]>) result).complete(new byte[stateBytes]);
    }
}
