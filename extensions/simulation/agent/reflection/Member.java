package tabletproof;

import static tabletproof.Member.Use.ALWAYS;
import static tabletproof.Member.Use.MONITORING;
import static tabletproof.Member.Use.SHARED_DATA;
import static tabletproof.Member.Use.SHARED_NOTHING;
import static tabletproof.Member.Use.SHOWN_TIMES;
import static tabletproof.Member.Use.SKIPPING;
import static tabletproof.Member.Use.TAKE_OVERS;
import static tabletproof.Member.Use.TWINS;
import static tabletproof.Member.Use.VIEWS;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.util.Set;
import java.util.TreeSet;

/**
 * Every constructor, method and field of the frontend and its libraries that the agent uses. It is compiled without them.
 * The check at the start reads this table, so no call can fail later for lack of a name. {@link Hooks} has the hooks.
 */
enum Member {
    STATE(ALWAYS, "~server.GlobalStateMgr", "getCurrentState()"),
    REPLAYED_ID(ALWAYS, STATE, "replayedJournalId"),
    REPLAY(ALWAYS, STATE, "replayJournal(long)"),
    LOAD_IMAGE(ALWAYS, STATE, "loadImage()", "loadImage(String)"),
    SAVE_IMAGE(ALWAYS, STATE, "saveImage()"),
    BEGIN_BATCH(SHARED_NOTHING, "~journal.bdbje.BDBJEJournal", "batchWriteBegin()"),
    APPEND(ALWAYS, "~journal.bdbje.BDBJEJournal", "batchWriteAppend(long,DataOutputBuffer)"),
    COMMIT_BATCH(SHARED_NOTHING, "~journal.bdbje.BDBJEJournal", "batchWriteCommit()"),

    NEW_STATE(TWINS, STATE, "new(boolean)"),
    ADD_WAREHOUSE(TWINS, STATE, "initDefaultWarehouse()"),
    CLEAR_EXPIRED_JOBS(TWINS, STATE, "clearExpiredJobs()"),
    PRIVILEGES(TWINS, STATE, "authorizationMgr"),
    SWEEP_PRIVILEGES(TWINS, PRIVILEGES, "removeInvalidObject()"),
    ROLE(TWINS, STATE, "feType"),
    FOLLOWER(TWINS, ROLE, "FOLLOWER"),
    NODES(TWINS, STATE, "nodeMgr"),
    OWN_RECORD(SHARED_NOTHING, NODES, "getMySelf()"),
    IS_ALIVE(SHARED_NOTHING, OWN_RECORD, "isAlive"),
    OWN_ADDRESS(TWINS, NODES, "selfNode"),
    OWN_NAME(TWINS, NODES, "nodeName"),
    EDIT_LOG(TWINS, STATE, "editLog"),
    NEW_EDIT_LOG(TWINS, EDIT_LOG, "new(BlockingQueue)"),
    REPLAY_ENTRY(TWINS, EDIT_LOG, "loadJournal(GlobalStateMgr,JournalEntity)"),
    READ_ENTRY(TWINS, "~journal.bdbje.BDBJournalCursor", "deserializeData(DatabaseEntry)"),
    NEW_STORED_ENTRY(TWINS, "com.sleepycat.je.DatabaseEntry", "new(byte[])"),
    ENTRY_BYTES(TWINS, "~common.io.DataOutputBuffer", "getData()"),
    ENTRY_LENGTH(TWINS, "~common.io.DataOutputBuffer", "getLength()"),
    NO_OPERATION(TWINS, "~persist.OperationType", "OP_INVALID"),
    META_FOLDER(TWINS, "~common.Config", "meta_dir"),
    GLOBAL_VARIABLE(TWINS, "~qe.GlobalVariable", "version"),
    CAN_SKIP(SKIPPING, STATE, "canSkipBadReplayedJournal(Throwable)"),
    FRONTENDS(TAKE_OVERS, NODES, "frontends"),
    NEW_ENTRY(TAKE_OVERS, "~common.io.DataOutputBuffer", "new()"),

    NEW_STREAM_TRANSPORT(ALWAYS, "org.apache.thrift.transport.TIOStreamTransport", "new(InputStream,OutputStream)"),
    NEW_SOCKET_TRANSPORT(ALWAYS, "org.apache.thrift.transport.TSocket", "new(Socket)"),
    NEW_PROTOCOL(ALWAYS, "org.apache.thrift.protocol.TBinaryProtocol", "new(TTransport)"),
    CREATE_CONTEXT(ALWAYS, "org.apache.thrift.server.TServerEventHandler", "createContext(TProtocol,TProtocol)"),
    PROCESS_CONTEXT(ALWAYS, "org.apache.thrift.server.TServerEventHandler",
            "processContext(ServerContext,TTransport,TTransport)"),
    PROCESS(ALWAYS, "org.apache.thrift.TBaseProcessor", "process(TProtocol,TProtocol)"),

    NEW_PACKAGE(ALWAYS, "com.baidu.jprotobuf.pbrpc.data.RpcDataPackage", "new()"),
    WRITE_PACKAGE(ALWAYS, NEW_PACKAGE, "write()"),
    READ_PACKAGE(ALWAYS, NEW_PACKAGE, "read(byte[])"),
    CALL_BACK(ALWAYS, "com.baidu.jprotobuf.pbrpc.transport.BlockingRpcCallback", "run(RpcDataPackage)"),

    TIME_TEXT(SHOWN_TIMES, "~common.util.TimeUtils", "longToTimeString(long)"),
    SESSION(VIEWS, "~qe.ConnectContext", "get()"),
    ENTER_SESSION(VIEWS, SESSION, "setThreadLocalInfo()"),
    VARIABLES(VIEWS, SESSION, "getSessionVariable()"),
    PROC_SERVICE(VIEWS, "~common.proc.ProcService", "getInstance()"),
    OPEN_PROC(VIEWS, PROC_SERVICE, "open(String)"),
    FETCH_PROC(VIEWS, OPEN_PROC, "fetchResult()"),
    PROC_NAMES(VIEWS, FETCH_PROC, "getColumnNames()"),
    PROC_ROWS(VIEWS, FETCH_PROC, "getRows()"),
    PARSE(VIEWS, "~sql.parser.SqlParser", "parse(String,SessionVariable)"),
    ANALYZE(VIEWS, "~sql.analyzer.Analyzer", "analyze(StatementBase,ConnectContext)"),
    SHOW(VIEWS, "~qe.ShowExecutor", "execute(ShowStmt,ConnectContext)"),
    SHOWN_ROWS(VIEWS, SHOW, "getResultRows()"),
    SHOWN_HEAD(VIEWS, SHOW, "getMetaData()"),
    SHOWN_COLUMNS(VIEWS, SHOWN_HEAD, "getColumns()"),
    COLUMN_NAME(VIEWS, SHOWN_COLUMNS, "getName()"),

    PROC_FOLDER(MONITORING, "~common.proc.ProcDirInterface", "lookup(String)"),
    METRICS(MONITORING, "~metric.MetricRepo", "getMetric(MetricVisitor,RequestParams)"),
    METRIC_OPTIONS(MONITORING, "~http.rest.MetricsAction$RequestParams", "collectTableMetrics"),
    NEW_METRIC_VISITOR(MONITORING, "~metric.PrometheusMetricVisitor", "new(String)"),
    NEW_CLIENT(MONITORING, "~thrift.FrontendService$Client", "new(TProtocol)"),
    NEW_IDENTITY(MONITORING, "~thrift.TUserIdentity", "new()"),
    SET_USER(MONITORING, NEW_IDENTITY, "setUsername(String)"),
    SET_HOST(MONITORING, NEW_IDENTITY, "setHost(String)"),
    SET_IS_DOMAIN(MONITORING, NEW_IDENTITY, "setIs_domain(boolean)"),

    JOURNAL(SHARED_DATA, STATE, "getJournal()"),
    IDS(SHARED_DATA, STATE, "idGenerator"),
    LAST_RESERVED_ID(SHARED_DATA, IDS, "getBatchEndId()"),
    SET_ID(SHARED_DATA, IDS, "setId(long)"),
    STAR_AGENT(SHARED_DATA, STATE, "starOSAgent"),
    STAR_CLIENT(SHARED_DATA, STAR_AGENT, "client"),
    STAR_SERVER(SHARED_DATA, "~staros.StarMgrServer", "getCurrentState()"),
    STAR_SYSTEM(SHARED_DATA, STAR_SERVER, "getJournalSystem()"),
    STAR_JOURNAL(SHARED_DATA, STAR_SYSTEM, "getJournal()"),
    STAR_SET_REPLAYED_ID(SHARED_DATA, STAR_SYSTEM, "setReplayId(long)"),
    STAR_REPLAY(SHARED_DATA, STAR_SYSTEM, "replayTo(long)"),
    STAR_MANAGER(SHARED_DATA, STAR_SERVER, "getStarMgr()"),
    STAR_IDS(SHARED_DATA, STAR_MANAGER, "idGenerator"),
    STAR_LAST_RESERVED_ID(SHARED_DATA, STAR_IDS, "getNextPersistentId()"),
    STAR_SET_ID(SHARED_DATA, STAR_IDS, "setNextId(long)"),

    GROUP_MEMBERS(SHARED_DATA, "com.sleepycat.je.rep.util.ReplicationGroupAdmin", "getGroup()"),
    GROUP_MASTER(SHARED_DATA, "com.sleepycat.je.rep.util.ReplicationGroupAdmin", "getMasterNodeName()"),
    GROUP_ADDRESSES(SHARED_DATA, "com.sleepycat.je.rep.util.ReplicationGroupAdmin", "helperSockets"),

    BIND_SERVICE(SHARED_DATA, "com.staros.manager.StarManagerService", "bindService()"),
    SERVICE_METHOD(SHARED_DATA, BIND_SERVICE, "getMethod(String)"),
    DESCRIPTOR(SHARED_DATA, SERVICE_METHOD, "getMethodDescriptor()"),
    METHOD_PATH(SHARED_DATA, DESCRIPTOR, "getFullMethodName()"),
    PARSE_REQUEST(SHARED_DATA, DESCRIPTOR, "parseRequest(InputStream)"),
    PARSE_RESPONSE(SHARED_DATA, DESCRIPTOR, "parseResponse(InputStream)"),
    MESSAGE_BYTES(SHARED_DATA, "com.google.protobuf.MessageLite", "toByteArray()"),
    AUTHORITY(SHARED_DATA, "io.grpc.Channel", "authority()"),
    UNAVAILABLE(SHARED_DATA, "io.grpc.Status", "UNAVAILABLE"),
    AS_EXCEPTION(SHARED_DATA, UNAVAILABLE, "asRuntimeException()"),
    ON_NEXT(SHARED_DATA, "io.grpc.stub.StreamObserver", "onNext(Object)"),

    LOCAL_FILES(SHARED_DATA, "org.apache.hadoop.fs.FileSystem", "getLocal(Configuration)"),
    OPEN_FILE(SHARED_DATA, LOCAL_FILES, "open(Path)"),
    CONFIGURATION(SHARED_DATA, "org.apache.hadoop.fs.FileSystem", "getConf()"),
    SETTING(SHARED_DATA, CONFIGURATION, "get(String)"),
    NEW_PATH(SHARED_DATA, "org.apache.hadoop.fs.Path", "new(String)"),
    PATH_URI(SHARED_DATA, NEW_PATH, "toUri()"),
    NEW_STATUS(SHARED_DATA, "org.apache.hadoop.fs.FileStatus", "new(long,boolean,int,long,long,Path)"),
    NEW_OUTPUT(SHARED_DATA, "org.apache.hadoop.fs.FSDataOutputStream", "new(OutputStream,Statistics)"),
    NEW_ALREADY_EXISTS(SHARED_DATA, "org.apache.hadoop.fs.FileAlreadyExistsException", "new(String)");

    /** What needs a member. Without those of the views, the kit reads by SQL; without TWINS it checks no replay. */
    enum Use { ALWAYS, SHARED_NOTHING, SHARED_DATA, TWINS, SKIPPING, TAKE_OVERS, VIEWS, SHOWN_TIMES, MONITORING }

    private final Use use;
    private final String className;
    private final Member source;
    private final String[] forms;
    private AccessibleObject found;

    /** `~` stands for the frontend's package. Releases differ in the forms, which {@link Reflection} describes. */
    Member(Use use, String className, String... forms) {
        this.use = use;
        this.className = className.replace("~", Frontend.PACKAGE);
        this.source = null;
        this.forms = forms;
    }

    /** A member of what another one gives, since releases differ in the names of such classes. */
    Member(Use use, Member source, String... forms) {
        this.use = use;
        this.className = null;
        this.source = source;
        this.forms = forms;
    }

    /** The names of those with these uses that this frontend lacks. */
    static Set<String> missing(Use... uses) {
        Set<String> missing = new TreeSet<>();
        for (Member member : values()) {
            try {
                if (Set.of(uses).contains(member.use)) {
                    member.find();
                }
            } catch (ReflectiveOperationException e) {
                missing.add(e.getMessage());
            }
        }
        return missing;
    }

    /** Calls a method of an object, or reads its field. Throws what the method throws. */
    Object of(Object target, Object... arguments) throws Exception {
        return Reflection.use(find(), target, arguments);
    }

    /** The same for a constructor, or a static method or field. */
    Object call(Object... arguments) throws Exception {
        return of(null, arguments);
    }

    Field field() throws ReflectiveOperationException {
        return (Field) find();
    }

    /** Of the form that this frontend has. */
    int parameterCount() throws ReflectiveOperationException {
        return ((Executable) find()).getParameterCount();
    }

    Class<?> owner() throws ReflectiveOperationException {
        return source == null ? Frontend.type(className) : Reflection.resultOf(source.find());
    }

    private AccessibleObject find() throws ReflectiveOperationException {
        if (found == null) {
            found = Reflection.find(owner(), forms);
        }
        return found;
    }
}
