package io.lograft.cli.command;

import io.lograft.cli.acl.AclCheck;
import io.lograft.cli.acl.AclCommand;
import io.lograft.cli.acl.AclGrant;
import io.lograft.cli.acl.AclList;
import io.lograft.cli.acl.AclRevoke;
import io.lograft.cli.apply.Apply;
import io.lograft.cli.apply.Export;
import io.lograft.cli.broker.BrokerCommand;
import io.lograft.cli.broker.BrokerDecommission;
import io.lograft.cli.broker.BrokerDisks;
import io.lograft.cli.broker.BrokerDrain;
import io.lograft.cli.broker.BrokerList;
import io.lograft.cli.broker.BrokerResume;
import io.lograft.cli.broker.BrokerUnregister;
import io.lograft.cli.cluster.ClusterBalance;
import io.lograft.cli.cluster.ClusterCommand;
import io.lograft.cli.cluster.ClusterDescribe;
import io.lograft.cli.cluster.ClusterHealth;
import io.lograft.cli.cluster.FeatureCommand;
import io.lograft.cli.cluster.FeatureDescribe;
import io.lograft.cli.cluster.FeatureUpgrade;
import io.lograft.cli.cluster.QuorumAdd;
import io.lograft.cli.cluster.QuorumCommand;
import io.lograft.cli.cluster.QuorumDescribe;
import io.lograft.cli.cluster.QuorumRemove;
import io.lograft.cli.cluster.QuorumReplace;
import io.lograft.cli.cluster.QuorumTransfer;
import io.lograft.cli.common.Failures;
import io.lograft.cli.config.ConfigCommand;
import io.lograft.cli.config.ConfigDelete;
import io.lograft.cli.config.ConfigGet;
import io.lograft.cli.config.ConfigSet;
import io.lograft.cli.config.QueueConfig;
import io.lograft.cli.config.TopicConfigCommand;
import io.lograft.cli.config.TopicConfigDelete;
import io.lograft.cli.config.TopicConfigGet;
import io.lograft.cli.config.TopicConfigSet;
import io.lograft.cli.connect.ConnectCommand;
import io.lograft.cli.connect.ConnectConfig;
import io.lograft.cli.connect.ConnectCreate;
import io.lograft.cli.connect.ConnectDelete;
import io.lograft.cli.connect.ConnectList;
import io.lograft.cli.connect.ConnectOffsets;
import io.lograft.cli.connect.ConnectPause;
import io.lograft.cli.connect.ConnectRestart;
import io.lograft.cli.connect.ConnectResume;
import io.lograft.cli.connect.ConnectStatus;
import io.lograft.cli.connect.ConnectValidate;
import io.lograft.cli.connect.ConnectWorker;
import io.lograft.cli.connect.Migrate;
import io.lograft.cli.connect.PluginCommand;
import io.lograft.cli.connect.PluginInstall;
import io.lograft.cli.connect.PluginList;
import io.lograft.cli.consume.Consume;
import io.lograft.cli.consume.ReadKey;
import io.lograft.cli.debug.DebugBundle;
import io.lograft.cli.debug.DebugCommand;
import io.lograft.cli.doctor.Doctor;
import io.lograft.cli.group.GroupCommand;
import io.lograft.cli.group.GroupDelete;
import io.lograft.cli.group.GroupDeleteOffsets;
import io.lograft.cli.group.GroupDescribe;
import io.lograft.cli.group.GroupDiagnose;
import io.lograft.cli.group.GroupLag;
import io.lograft.cli.group.GroupList;
import io.lograft.cli.group.GroupReset;
import io.lograft.cli.kubernetes.Await;
import io.lograft.cli.kubernetes.FillSecrets;
import io.lograft.cli.kubernetes.KubernetesCommand;
import io.lograft.cli.kubernetes.Supervise;
import io.lograft.cli.link.LinkCheck;
import io.lograft.cli.link.LinkCommand;
import io.lograft.cli.link.LinkCreate;
import io.lograft.cli.link.LinkDelete;
import io.lograft.cli.link.LinkList;
import io.lograft.cli.link.LinkPause;
import io.lograft.cli.link.LinkPromote;
import io.lograft.cli.link.LinkResume;
import io.lograft.cli.link.LinkShow;
import io.lograft.cli.link.LinkUpdate;
import io.lograft.cli.log.LogCommand;
import io.lograft.cli.log.LogDiffCommand;
import io.lograft.cli.log.LogDumpCommand;
import io.lograft.cli.log.LogVerifyCommand;
import io.lograft.cli.node.Demo;
import io.lograft.cli.node.Dev;
import io.lograft.cli.node.Down;
import io.lograft.cli.node.Server;
import io.lograft.cli.node.Status;
import io.lograft.cli.node.Up;
import io.lograft.cli.perf.PerfCommand;
import io.lograft.cli.perf.PerfConsume;
import io.lograft.cli.perf.PerfEndToEnd;
import io.lograft.cli.perf.PerfProduce;
import io.lograft.cli.produce.AppendKey;
import io.lograft.cli.produce.Produce;
import io.lograft.cli.queue.QueueCommand;
import io.lograft.cli.queue.QueueDelete;
import io.lograft.cli.queue.QueueDescribe;
import io.lograft.cli.queue.QueueList;
import io.lograft.cli.queue.QueueRedrive;
import io.lograft.cli.queue.QueueReset;
import io.lograft.cli.quota.QuotaCommand;
import io.lograft.cli.quota.QuotaDelete;
import io.lograft.cli.quota.QuotaList;
import io.lograft.cli.quota.QuotaSet;
import io.lograft.cli.reassign.TopicReassign;
import io.lograft.cli.records.KeyCommand;
import io.lograft.cli.schema.SchemaCheck;
import io.lograft.cli.schema.SchemaCommand;
import io.lograft.cli.schema.SchemaConfig;
import io.lograft.cli.schema.SchemaDelete;
import io.lograft.cli.schema.SchemaGet;
import io.lograft.cli.schema.SchemaImport;
import io.lograft.cli.schema.SchemaList;
import io.lograft.cli.schema.SchemaRegister;
import io.lograft.cli.shell.ShellCommand;
import io.lograft.cli.sql.SqlCommand;
import io.lograft.cli.sql.SqlServer;
import io.lograft.cli.tier.Restore;
import io.lograft.cli.tier.TopicSize;
import io.lograft.cli.tls.TlsCommand;
import io.lograft.cli.tls.TlsInit;
import io.lograft.cli.tls.TlsIssue;
import io.lograft.cli.topic.TopicAddPartitions;
import io.lograft.cli.topic.TopicCommand;
import io.lograft.cli.topic.TopicCreate;
import io.lograft.cli.topic.TopicDelete;
import io.lograft.cli.topic.TopicDeleteRecords;
import io.lograft.cli.topic.TopicDescribe;
import io.lograft.cli.topic.TopicElectLeaders;
import io.lograft.cli.topic.TopicList;
import io.lograft.cli.transaction.TransactionAbort;
import io.lograft.cli.transaction.TransactionCommand;
import io.lograft.cli.transaction.TransactionDescribe;
import io.lograft.cli.transaction.TransactionList;
import io.lograft.cli.user.UserCommand;
import io.lograft.cli.user.UserCreate;
import io.lograft.cli.user.UserDelete;
import io.lograft.cli.user.UserList;
import io.lograft.cli.user.UserPassword;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;

/**
 * All commands by their path. To read a command's annotations takes longer than most commands run, so only those are
 * read that the arguments name; where they name none that exists, all are, for help and for what was probably meant.
 */
public final class CommandTree {
    private static final int HELP_WIDTH = 110;
    private static final int LONG_OPTIONS_WIDTH = 34;

    private CommandTree() {}

    /** The parser for these arguments. */
    public static CommandLine commandLine(String... arguments) {
        return configured(add(new CommandLine(new Root()), "", words(arguments)));
    }

    /** Every command there is. */
    public static CommandLine whole() {
        return commandLine();
    }

    private static CommandLine configured(CommandLine root) {
        Failures failures = new Failures();
        return root.setExecutionExceptionHandler(failures)
                .setParameterExceptionHandler(failures)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setUsageHelpLongOptionsMaxWidth(LONG_OPTIONS_WIDTH)
                .setUsageHelpWidth(HELP_WIDTH);
    }

    /** The arguments that may name commands; {@code help} and {@code completion} are about other commands. */
    private static List<String> words(String... arguments) {
        List<String> words = new ArrayList<>();
        for (String argument : arguments) {
            if (!argument.startsWith("-")) {
                words.add(argument);
            }
        }
        boolean ofAll =
                !words.isEmpty() && (words.get(0).equals("help") || words.get(0).equals("completion"));
        return ofAll ? List.of() : words;
    }

    private static CommandLine add(CommandLine group, String path, List<String> words) {
        List<String> names = names(path);
        boolean known = !words.isEmpty() && names.contains(words.get(0));
        for (String name : known ? words.subList(0, 1) : names) {
            String longer = path.isEmpty() ? name : path + " " + name;
            CommandLine command = new CommandLine(make(longer));
            group.addSubcommand(name, command);
            add(command, longer, known ? words.subList(1, words.size()) : List.of());
        }
        return group;
    }

    /** The names below a command, in the order of its help; none below one that does something itself. */
    private static List<String> names(String path) {
        return switch (path) {
            case "" ->
                List.of(
                        "demo",
                        "up",
                        "status",
                        "down",
                        "topic",
                        "produce",
                        "consume",
                        "key",
                        "schema",
                        "group",
                        "queue",
                        "transaction",
                        "connect",
                        "link",
                        "restore",
                        "migrate",
                        "sql",
                        "perf",
                        "config",
                        "user",
                        "acl",
                        "quota",
                        "apply",
                        "export",
                        "tls",
                        "cluster",
                        "feature",
                        "quorum",
                        "broker",
                        "shell",
                        "profile",
                        "log",
                        "doctor",
                        "debug",
                        "errors",
                        "server",
                        "dev",
                        "kubernetes",
                        "completion",
                        "help");
            case "topic" ->
                List.of(
                        "create",
                        "list",
                        "describe",
                        "size",
                        "delete",
                        "delete-records",
                        "add-partitions",
                        "reassign",
                        "elect-leaders",
                        "config");
            case "topic config", "config" -> List.of("get", "set", "delete");
            case "queue" -> List.of("list", "describe", "config", "reset", "redrive", "delete");
            case "group" -> List.of("list", "describe", "lag", "diagnose", "reset", "delete", "delete-offsets");
            case "key" -> List.of("read", "append");
            case "transaction" -> List.of("list", "describe", "abort");
            case "connect" ->
                List.of(
                        "worker",
                        "create",
                        "list",
                        "status",
                        "config",
                        "validate",
                        "pause",
                        "resume",
                        "restart",
                        "delete",
                        "offsets",
                        "plugin");
            case "connect plugin" -> List.of("install", "list");
            case "sql" -> List.of("server");
            case "perf" -> List.of("produce", "consume", "e2e");
            case "user" -> List.of("create", "password", "list", "delete");
            case "acl" -> List.of("grant", "revoke", "list", "check");
            case "schema" -> List.of("register", "list", "get", "check", "delete", "config", "import");
            case "link" ->
                List.of("check", "create", "list", "status", "pause", "resume", "update", "promote", "delete");
            case "quota" -> List.of("set", "list", "delete");
            case "tls" -> List.of("init", "issue");
            case "cluster" -> List.of("describe", "health", "balance");
            case "feature" -> List.of("describe", "upgrade");
            case "quorum" -> List.of("describe", "add", "remove", "replace", "transfer");
            case "kubernetes" -> List.of("supervise", "await", "certificates");
            case "broker" -> List.of("list", "disks", "drain", "resume", "decommission", "unregister");
            case "profile" -> List.of("list", "set", "delete");
            case "log" -> List.of("dump", "verify", "diff");
            case "errors" -> List.of("lookup", "list");
            case "debug" -> List.of("bundle");
            default -> List.of();
        };
    }

    private static Object make(String path) {
        return switch (path) {
            case "apply" -> new Apply();
            case "export" -> new Export();
            case "demo" -> new Demo();
            case "up" -> new Up();
            case "status" -> new Status();
            case "down" -> new Down();
            case "topic" -> new TopicCommand();
            case "topic create" -> new TopicCreate();
            case "topic list" -> new TopicList();
            case "topic describe" -> new TopicDescribe();
            case "topic delete" -> new TopicDelete();
            case "topic delete-records" -> new TopicDeleteRecords();
            case "topic add-partitions" -> new TopicAddPartitions();
            case "topic reassign" -> new TopicReassign();
            case "topic elect-leaders" -> new TopicElectLeaders();
            case "topic config" -> new TopicConfigCommand();
            case "topic config get" -> new TopicConfigGet();
            case "topic config set" -> new TopicConfigSet();
            case "topic config delete" -> new TopicConfigDelete();
            case "produce" -> new Produce();
            case "consume" -> new Consume();
            case "key" -> new KeyCommand();
            case "key read" -> new ReadKey();
            case "key append" -> new AppendKey();
            case "queue" -> new QueueCommand();
            case "queue list" -> new QueueList();
            case "queue describe" -> new QueueDescribe();
            case "queue config" -> new QueueConfig();
            case "queue reset" -> new QueueReset();
            case "queue redrive" -> new QueueRedrive();
            case "queue delete" -> new QueueDelete();
            case "group" -> new GroupCommand();
            case "group list" -> new GroupList();
            case "group describe" -> new GroupDescribe();
            case "group lag" -> new GroupLag();
            case "group diagnose" -> new GroupDiagnose();
            case "group reset" -> new GroupReset();
            case "group delete" -> new GroupDelete();
            case "group delete-offsets" -> new GroupDeleteOffsets();
            case "transaction" -> new TransactionCommand();
            case "transaction list" -> new TransactionList();
            case "transaction describe" -> new TransactionDescribe();
            case "transaction abort" -> new TransactionAbort();
            case "connect" -> new ConnectCommand();
            case "connect worker" -> new ConnectWorker();
            case "connect create" -> new ConnectCreate();
            case "connect list" -> new ConnectList();
            case "connect status" -> new ConnectStatus();
            case "connect config" -> new ConnectConfig();
            case "connect validate" -> new ConnectValidate();
            case "connect pause" -> new ConnectPause();
            case "connect resume" -> new ConnectResume();
            case "connect restart" -> new ConnectRestart();
            case "connect delete" -> new ConnectDelete();
            case "connect offsets" -> new ConnectOffsets();
            case "connect plugin" -> new PluginCommand();
            case "connect plugin install" -> new PluginInstall();
            case "connect plugin list" -> new PluginList();
            case "link" -> new LinkCommand();
            case "restore" -> new Restore();
            case "topic size" -> new TopicSize();
            case "link check" -> new LinkCheck();
            case "link create" -> new LinkCreate();
            case "link list" -> new LinkList();
            case "link status" -> new LinkShow();
            case "link pause" -> new LinkPause();
            case "link resume" -> new LinkResume();
            case "link update" -> new LinkUpdate();
            case "link promote" -> new LinkPromote();
            case "link delete" -> new LinkDelete();
            case "migrate" -> new Migrate();
            case "sql" -> new SqlCommand();
            case "sql server" -> new SqlServer();
            case "perf" -> new PerfCommand();
            case "perf produce" -> new PerfProduce();
            case "perf consume" -> new PerfConsume();
            case "perf e2e" -> new PerfEndToEnd();
            case "config" -> new ConfigCommand();
            case "config get" -> new ConfigGet();
            case "config set" -> new ConfigSet();
            case "config delete" -> new ConfigDelete();
            case "user" -> new UserCommand();
            case "user create" -> new UserCreate();
            case "user password" -> new UserPassword();
            case "user list" -> new UserList();
            case "user delete" -> new UserDelete();
            case "acl" -> new AclCommand();
            case "acl grant" -> new AclGrant();
            case "acl revoke" -> new AclRevoke();
            case "acl list" -> new AclList();
            case "acl check" -> new AclCheck();
            case "schema" -> new SchemaCommand();
            case "schema register" -> new SchemaRegister();
            case "schema list" -> new SchemaList();
            case "schema get" -> new SchemaGet();
            case "schema check" -> new SchemaCheck();
            case "schema delete" -> new SchemaDelete();
            case "schema config" -> new SchemaConfig();
            case "schema import" -> new SchemaImport();
            case "quota" -> new QuotaCommand();
            case "quota set" -> new QuotaSet();
            case "quota list" -> new QuotaList();
            case "quota delete" -> new QuotaDelete();
            case "tls" -> new TlsCommand();
            case "tls init" -> new TlsInit();
            case "tls issue" -> new TlsIssue();
            case "cluster" -> new ClusterCommand();
            case "cluster describe" -> new ClusterDescribe();
            case "cluster health" -> new ClusterHealth();
            case "cluster balance" -> new ClusterBalance();
            case "feature" -> new FeatureCommand();
            case "feature describe" -> new FeatureDescribe();
            case "feature upgrade" -> new FeatureUpgrade();
            case "quorum" -> new QuorumCommand();
            case "quorum describe" -> new QuorumDescribe();
            case "quorum add" -> new QuorumAdd();
            case "quorum remove" -> new QuorumRemove();
            case "quorum replace" -> new QuorumReplace();
            case "quorum transfer" -> new QuorumTransfer();
            case "broker" -> new BrokerCommand();
            case "broker list" -> new BrokerList();
            case "broker disks" -> new BrokerDisks();
            case "broker drain" -> new BrokerDrain();
            case "broker resume" -> new BrokerResume();
            case "broker decommission" -> new BrokerDecommission();
            case "broker unregister" -> new BrokerUnregister();
            case "shell" -> new ShellCommand();
            case "profile" -> new ProfileCommand();
            case "profile list" -> new ProfileList();
            case "profile set" -> new ProfileSet();
            case "profile delete" -> new ProfileDelete();
            case "log" -> new LogCommand();
            case "log dump" -> new LogDumpCommand();
            case "log verify" -> new LogVerifyCommand();
            case "log diff" -> new LogDiffCommand();
            case "doctor" -> new Doctor();
            case "debug" -> new DebugCommand();
            case "debug bundle" -> new DebugBundle();
            case "errors" -> new ErrorsCommand();
            case "errors lookup" -> new ErrorsLookup();
            case "errors list" -> new ErrorsList();
            case "server" -> new Server();
            case "dev" -> new Dev();
            case "kubernetes" -> new KubernetesCommand();
            case "kubernetes supervise" -> new Supervise();
            case "kubernetes await" -> new Await();
            case "kubernetes certificates" -> new FillSecrets();
            case "completion" -> new Completion();
            case "help" -> new Help();
            default -> throw new IllegalArgumentException("no command '" + path + "'");
        };
    }
}
