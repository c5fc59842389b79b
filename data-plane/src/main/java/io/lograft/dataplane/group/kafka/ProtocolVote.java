package io.lograft.dataplane.group.kafka;

import io.lograft.dataplane.api.group.MemberProtocol;
import io.lograft.dataplane.group.image.GroupImage;
import io.lograft.dataplane.group.image.Member;
import io.lograft.proto.group.v1.ClassicProtocol;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Chooses among the protocols of a group's classic members. */
final class ProtocolVote {
    private ProtocolVote() {}

    /** Those of the candidate's protocols that all classic members support. */
    static Set<String> common(GroupImage group, Member candidate) {
        Set<String> common = names(candidate);
        for (Member member : group.members().all()) {
            if (member.protocol() == MemberProtocol.CLASSIC) {
                common.retainAll(names(member));
            }
        }
        return common;
    }

    /** The common protocol that most members prefer. The group must have members, all of them classic. */
    static String winner(GroupImage group) {
        Set<String> common = common(group, group.members().all().iterator().next());
        Map<String, Integer> votes = new TreeMap<>();
        for (Member member : group.members().all()) {
            names(member).stream()
                    .filter(common::contains)
                    .findFirst()
                    .ifPresent(name -> votes.merge(name, 1, Integer::sum));
        }
        return Collections.max(votes.entrySet(), Map.Entry.comparingByValue()).getKey();
    }

    private static Set<String> names(Member member) {
        return member.classic().getProtocolsList().stream()
                .map(ClassicProtocol::getName)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }
}
