// The KSQL-style statements, and the part of standard SQL in which their constructs can appear.
// A statement that does not match is offered to Flink unchanged. Operator precedence matters only where the translation needs it.
grammar Dialect;

options { caseInsensitive = true; }

single : statement EOF ;

statement
    : topQuery                                                                                         # selectStatement
    | CREATE (OR REPLACE)? SOURCE? kind=(STREAM | TABLE) ifNotExists? identifier
        ('(' column (',' column)* (',' primaryKey)? ')')? properties? (AS topQuery)?                   # create
    | CREATE kind=(SOURCE | SINK) CONNECTOR ifNotExists? objectName properties                         # createConnector
    | INSERT INTO objectName columnList? VALUES valueRow (',' valueRow)*                               # insertValues
    | INSERT INTO objectName columnList? topQuery                                                      # insertQuery
    | DROP kind=(STREAM | TABLE) ifExists? objectName (DELETE TOPIC)?                                  # drop
    | DROP CONNECTOR ifExists? objectName                                                              # dropConnector
    | (SHOW | LIST) ALL? (SOURCE | SINK)?
        what=(TOPICS | STREAMS | TABLES | QUERIES | CONNECTORS | PROPERTIES | FUNCTIONS | TYPES | VARIABLES)
        EXTENDED?                                                                                      # show
    | (DESCRIBE | DESC) CONNECTOR objectName                                                           # describeConnector
    | (DESCRIBE | DESC) EXTENDED? objectName EXTENDED?                                                 # describe
    | EXPLAIN (topQuery | CREATE (STREAM | TABLE) identifier properties? AS topQuery | identifier)     # explain
    | PRINT objectName (FROM BEGINNING)? ((INTERVAL | SAMPLE) every=NUMBER)? limit?                    # print
    | TERMINATE (ALL | identifier)                                                                     # terminate
    | (PAUSE | RESUME) (ALL | identifier)                                                              # pause
    | CREATE TYPE ifNotExists? identifier AS type                                                      # createType
    | DROP TYPE ifExists? identifier                                                                   # dropType
    | DEFINE identifier '=' STRING                                                                     # define
    | UNDEFINE identifier                                                                              # undefine
    | RUN SCRIPT STRING                                                                                # runScript
    | SET key=STRING '=' literal                                                                       # set
    | (UNSET | RESET) key=STRING                                                                       # unset
    ;

ifNotExists : IF NOT EXISTS ;
ifExists    : IF EXISTS ;
column      : identifier type (PRIMARY KEY (NOT ENFORCED)? | KEY | HEADERS | HEADER '(' STRING ')')? ;
primaryKey  : PRIMARY KEY columnList (NOT ENFORCED)? ;
columnList  : '(' identifier (',' identifier)* ')' ;
properties  : WITH '(' property (',' property)* ')' ;
property    : (STRING | objectName) '=' (literal | QUOTED) ;
valueRow    : '(' expression (',' expression)* ')' ;

// Topic and connector names may contain dots and hyphens.
objectName  : STRING | identifier ('.' identifier | '-' . | NUMBER)* ;

type
    : ARRAY '<' type '>'                                               # arrayType
    | MAP '<' type ',' type '>'                                        # mapType
    | (STRUCT | ROW) '<' identifier type (',' identifier type)* '>'    # structType
    | WORD PRECISION? ('(' (NUMBER (',' NUMBER)? | WORD) ')')?         # simpleType
    | (QUOTED | softKeyword)                                          # namedType
    ;

topQuery : query (EMIT emit=(CHANGES | FINAL) limit?)? ;
query    : (WITH namedQuery (',' namedQuery)*)? term ((UNION | INTERSECT | EXCEPT) (ALL | DISTINCT)? term)* orderBy? limit? offset? ;
namedQuery : identifier columnList? AS '(' query ')' ;
term     : select | '(' query ')' ;
orderBy  : ORDER BY sortKey (',' sortKey)* ;
sortKey  : expression (ASC | DESC)? (NULLS WORD)? ;
limit    : LIMIT NUMBER ;
offset   : OFFSET NUMBER (ROW | ROWS)? ;

select
    : SELECT HINT? (ALL | DISTINCT)? item (',' item)*
        (FROM source join*)?
        window?
        (WHERE where=expression)?
        window?
        (GROUP BY groups+=expression (',' groups+=expression)*)?
        (PARTITION BY partitions+=expression (',' partitions+=expression)*)?
        (HAVING having=expression)?
    ;

item
    : (identifier '.')? '*'                           # allColumns
    | expression '->' '*'                             # allFields
    | expression (AS (identifier | digitName) | bareAlias)?    # oneColumn
    ;

digitName : NUMBER WORD ;

source : table (AS identifier | bareAlias)? columnList? ;

table
    : objectName HINT? (FOR SYSTEM_TIME AS OF expression)?     # namedTable
    | LATERAL? '(' query ')'                                   # subqueryTable
    | '(' VALUES valueRow (',' valueRow)* ')'                  # valuesTable
    | LATERAL? TABLE '(' expression ')'                        # functionTable
    | UNNEST '(' expression ')'                                # unnestTable
    ;

join
    : (INNER | side=(LEFT | RIGHT | FULL) OUTER?)? JOIN source within? ON expression
    | (',' | CROSS JOIN) source
    ;

within   : WITHIN (duration | '(' duration ',' duration ')') grace? ;
grace    : GRACE PERIOD duration ;
duration : NUMBER WORD ;

window
    : WINDOW bareAlias? (kind=TUMBLING '(' SIZE size=duration
        | kind=HOPPING '(' SIZE size=duration ',' ADVANCE BY advance=duration
        | kind=SESSION '(' size=duration)
        (',' (RETENTION retention+=duration | grace))* ')'
    ;

expression
    : value                                           # plain
    | NOT expression                                  # not
    | expression AND expression                       # and
    | expression OR expression                        # or
    ;

value
    : primary                                                           # operand
    | ('-' | '+') value                                                 # sign
    | value operator=('*' | '/' | '%' | '||') value                     # arithmetic
    | value operator=('+' | '-') value                                  # arithmetic
    | value operator=('=' | '<>' | '!=' | '<' | '<=' | '>' | '>=') value    # comparison
    | value NOT? BETWEEN bound AND bound                                # between
    | value NOT? IN '(' (query | expression (',' expression)*) ')'      # in
    | value NOT? LIKE bound (ESCAPE STRING)?                            # like
    | value IS NOT? (NULL | TRUE | FALSE | DISTINCT FROM bound)         # is
    ;

bound : value ;

primary
    : literal                                                                          # constant
    | INTERVAL '-'? STRING WORD ('(' NUMBER ')')? (TO WORD)?                           # interval
    | WORD STRING                                                                      # typedLiteral
    | CASE expression? (WHEN expression THEN expression)+ (ELSE expression)? END       # case
    | (CAST | TRY_CAST) '(' expression AS type ')'                                     # cast
    | EXTRACT '(' WORD FROM expression ')'                                             # extract
    | EXISTS? '(' query ')'                                                            # subquery
    | ROW? '(' expression (',' expression)* ')'                                        # parentheses
    | (ARRAY | MAP) '[' expression (',' expression)* ']'                               # collection
    | STRUCT '(' identifier ':=' expression (',' identifier ':=' expression)* ')'      # struct
    | MAP '(' expression ':=' expression (',' expression ':=' expression)* ')'         # map
    | identifier '(' (ALL | DISTINCT)? ('*' | argument (',' argument)*)? ')'
        (FILTER '(' WHERE expression ')')? over?                                       # call
    | identifier ('.' identifier)*                                                     # reference
    | primary '[' expression ']'                                                       # element
    | primary '->' identifier                                                          # field
    ;

argument
    : (identifier | columnList) '=>' expression                                        # lambda
    | TABLE objectName (PARTITION BY (identifier | columnList))?                       # tableArgument
    | expression (FROM expression (FOR expression)? | TO WORD | IN value)?             # valueArgument
    ;

over  : (WORD NULLS)? OVER '(' (PARTITION BY expression (',' expression)*)? orderBy? frame? ')' ;
frame : (ROWS | RANGE) ~')'+ ;

literal    : STRING | '-'? NUMBER | TRUE | FALSE | NULL ;
bareAlias  : WORD | QUOTED | softKeyword ;
// Unlike other keywords, these can be aliases without AS.
softKeyword : DEFINE | PAUSE | RESUME | RUN | SCRIPT | TYPE | TYPES | UNDEFINE | VARIABLES ;
identifier
    : WORD | QUOTED | ADVANCE | ARRAY | BEGINNING | CHANGES | CONNECTOR | CONNECTORS | DELETE | DESC | END | ENFORCED | EXPLAIN
    | EXTENDED | FILTER | FINAL | FULL | FUNCTIONS | GRACE | HEADER | HEADERS | HOPPING | IF | INTERVAL | KEY | LEFT | LIST | MAP
    | OFFSET | PARTITION | PERIOD | PRECISION | PRINT | PROPERTIES | QUERIES | RANGE | REPLACE | RESET | RETENTION | RIGHT | ROWS
    | SAMPLE | SESSION | SET | SHOW | SINK | SIZE | SOURCE | STREAM | STREAMS | STRUCT | TABLES | TERMINATE | TO | TOPIC | TOPICS
    | TUMBLING | UNSET | WINDOW | softKeyword
    ;

// NATURAL is a keyword only so that it is never read as an alias.
ADVANCE : 'ADVANCE' ;  ALL : 'ALL' ;  AND : 'AND' ;  ARRAY : 'ARRAY' ;  AS : 'AS' ;  ASC : 'ASC' ;  BEGINNING : 'BEGINNING' ;
BETWEEN : 'BETWEEN' ;  BY : 'BY' ;  CASE : 'CASE' ;  CAST : 'CAST' ;  CHANGES : 'CHANGES' ;  CONNECTOR : 'CONNECTOR' ;
CONNECTORS : 'CONNECTORS' ;  CREATE : 'CREATE' ;  CROSS : 'CROSS' ;  DELETE : 'DELETE' ;  DESC : 'DESC' ;
DESCRIBE : 'DESCRIBE' ;  DISTINCT : 'DISTINCT' ;  DROP : 'DROP' ;  ELSE : 'ELSE' ;  EMIT : 'EMIT' ;  END : 'END' ;
ENFORCED : 'ENFORCED' ;  ESCAPE : 'ESCAPE' ;  EXCEPT : 'EXCEPT' ;  EXISTS : 'EXISTS' ;  EXPLAIN : 'EXPLAIN' ;
EXTENDED : 'EXTENDED' ;  EXTRACT : 'EXTRACT' ;  FALSE : 'FALSE' ;  FILTER : 'FILTER' ;  FINAL : 'FINAL' ;  FOR : 'FOR' ;
FROM : 'FROM' ;  FULL : 'FULL' ;  FUNCTIONS : 'FUNCTIONS' ;  GRACE : 'GRACE' ;  GROUP : 'GROUP' ;  HAVING : 'HAVING' ;
HEADER : 'HEADER' ;  HEADERS : 'HEADERS' ;  HOPPING : 'HOPPING' ;  IF : 'IF' ;  IN : 'IN' ;  INNER : 'INNER' ;
INSERT : 'INSERT' ;  INTERSECT : 'INTERSECT' ;  INTERVAL : 'INTERVAL' ;  INTO : 'INTO' ;  IS : 'IS' ;  JOIN : 'JOIN' ;
KEY : 'KEY' ;  LATERAL : 'LATERAL' ;  LEFT : 'LEFT' ;  LIKE : 'LIKE' ;  LIMIT : 'LIMIT' ;  LIST : 'LIST' ;  MAP : 'MAP' ;
NATURAL : 'NATURAL' ;  NOT : 'NOT' ;  NULL : 'NULL' ;  NULLS : 'NULLS' ;  OF : 'OF' ;  OFFSET : 'OFFSET' ;  ON : 'ON' ;
OR : 'OR' ;  ORDER : 'ORDER' ;  OUTER : 'OUTER' ;  OVER : 'OVER' ;  PARTITION : 'PARTITION' ;  PERIOD : 'PERIOD' ;
PRECISION : 'PRECISION' ;  PRIMARY : 'PRIMARY' ;  PRINT : 'PRINT' ;  PROPERTIES : 'PROPERTIES' ;  QUERIES : 'QUERIES' ;
RANGE : 'RANGE' ;  REPLACE : 'REPLACE' ;  RESET : 'RESET' ;  RETENTION : 'RETENTION' ;  RIGHT : 'RIGHT' ;  ROW : 'ROW' ;
ROWS : 'ROWS' ;  SAMPLE : 'SAMPLE' ;  SELECT : 'SELECT' ;  SESSION : 'SESSION' ;  SET : 'SET' ;  SHOW : 'SHOW' ;
SINK : 'SINK' ;  SIZE : 'SIZE' ;  SOURCE : 'SOURCE' ;  STREAM : 'STREAM' ;  STREAMS : 'STREAMS' ;  STRUCT : 'STRUCT' ;
SYSTEM_TIME : 'SYSTEM_TIME' ;  TABLE : 'TABLE' ;  TABLES : 'TABLES' ;  TERMINATE : 'TERMINATE' ;  THEN : 'THEN' ;  TO : 'TO' ;
TOPIC : 'TOPIC' ;  TOPICS : 'TOPICS' ;  TRUE : 'TRUE' ;  TRY_CAST : 'TRY_CAST' ;  TUMBLING : 'TUMBLING' ;  UNION : 'UNION' ;
UNNEST : 'UNNEST' ;  UNSET : 'UNSET' ;  VALUES : 'VALUES' ;  WHEN : 'WHEN' ;  WHERE : 'WHERE' ;  WINDOW : 'WINDOW' ;
WITH : 'WITH' ;  WITHIN : 'WITHIN' ;
DEFINE : 'DEFINE' ;  PAUSE : 'PAUSE' ;  RESUME : 'RESUME' ;  RUN : 'RUN' ;  SCRIPT : 'SCRIPT' ;  TYPE : 'TYPE' ;  TYPES : 'TYPES' ;
UNDEFINE : 'UNDEFINE' ;  VARIABLES : 'VARIABLES' ;

SEMICOLON : ';' ;
STRING    : '\'' (~'\'' | '\'\'')* '\'' ;
QUOTED    : '`' (~'`' | '``')+ '`' | '"' (~'"' | '""')+ '"' ;
NUMBER    : ([0-9]+ ('.' [0-9]+)? | '.' [0-9]+) ('E' [+\-]? [0-9]+)? ;
WORD      : [\p{L}_] [\p{L}0-9_$]* ;
HINT      : '/*+' .*? '*/' ;
COMMENT   : ('--' ~[\r\n]* | '/*' .*? '*/') -> channel(HIDDEN) ;
SPACE     : [\p{White_Space}\uFEFF]+ -> channel(HIDDEN) ;
OTHER     : . ;
