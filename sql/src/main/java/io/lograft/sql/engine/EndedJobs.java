package io.lograft.sql.engine;

import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.apache.flink.api.common.JobID;
import org.apache.flink.runtime.dispatcher.ExecutionGraphInfoStore;
import org.apache.flink.runtime.messages.webmonitor.JobDetails;
import org.apache.flink.runtime.messages.webmonitor.JobsOverview;
import org.apache.flink.runtime.scheduler.ExecutionGraphInfo;
import org.jspecify.annotations.Nullable;

/** The embedded cluster's ended jobs. Each holds its last rows, so it is kept only while a query needs it. Thread-safe. */
final class EndedJobs implements ExecutionGraphInfoStore {
    private final Map<JobID, ExecutionGraphInfo> jobs = new ConcurrentHashMap<>();

    void forget(Predicate<JobDetails> unused) {
        getAvailableJobDetails().stream().filter(unused).forEach(job -> jobs.remove(job.getJobId()));
    }

    @Override
    public int size() {
        return jobs.size();
    }

    @Override
    public @Nullable ExecutionGraphInfo get(JobID job) {
        return jobs.get(job);
    }

    @Override
    public void put(ExecutionGraphInfo job) {
        jobs.put(job.getJobId(), job);
    }

    @Override
    public JobsOverview getStoredJobsOverview() {
        return JobsOverview.create(
                getAvailableJobDetails().stream().map(JobDetails::getStatus).toList());
    }

    @Override
    public Collection<JobDetails> getAvailableJobDetails() {
        return jobs.values().stream().map(EndedJobs::details).toList();
    }

    @Override
    public @Nullable JobDetails getAvailableJobDetails(JobID job) {
        ExecutionGraphInfo found = jobs.get(job);
        return found == null ? null : details(found);
    }

    private static JobDetails details(ExecutionGraphInfo job) {
        return JobDetails.createDetailsForJob(job.getArchivedExecutionGraph());
    }

    @Override
    public void close() {
        jobs.clear();
    }
}
