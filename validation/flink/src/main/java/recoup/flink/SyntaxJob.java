// SPDX-License-Identifier: GPL-3.0-or-later
package recoup.flink;

import org.apache.flink.configuration.Configuration;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.api.functions.sink.v2.DiscardingSink;

/** A job that shows its configuration in the REST API, as its global parameters. */
public final class SyntaxJob {
    private SyntaxJob() {}

    /** Ignores its arguments. */
    public static void main(String[] args) throws Exception {
        StreamExecutionEnvironment env = StreamExecutionEnvironment.getExecutionEnvironment();
        env.getConfig().setGlobalJobParameters(
                new Configuration((Configuration) env.getConfiguration()));
        env.fromSequence(1, 2).sinkTo(new DiscardingSink<>());
        env.execute("syntax");
    }
}
