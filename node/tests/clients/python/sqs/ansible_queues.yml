# Ansible's module for queues reads all attributes, sets what differs and reads them again.
- hosts: localhost
  gather_facts: false
  module_defaults:
    community.aws.sqs_queue:
      endpoint_url: "{{ endpoints[0] }}"
      region: us-east-1
      access_key: ansible-access-key
      secret_key: ansible-secret-key
  vars:
    orders: "{{ run }}-orders"
    policy:
      Version: "2012-10-17"
      Statement:
        - Sid: sends
          Effect: Allow
          Principal: {AWS: "111122223333"}
          Action: ["sqs:SendMessage"]
          Resource: "arn:aws:sqs:us-east-1:000000000000:{{ orders }}"

  tasks:
    - name: A dead-letter queue
      community.aws.sqs_queue:
        name: "{{ run }}-dead"
      register: dead

    - name: A queue with all that can be set
      community.aws.sqs_queue: &orders
        name: "{{ orders }}"
        visibility_timeout: 120
        message_retention_period: 86400
        maximum_message_size: 1024
        delay_seconds: 30
        receive_message_wait_time_seconds: 20
        policy: "{{ policy }}"
        redrive_policy:
          maxReceiveCount: 5
          deadLetterTargetArn: "{{ dead.queue_arn }}"
        tags: {team: orders, stage: test}
      register: created

    - name: It is as it was asked for
      ansible.builtin.assert:
        that:
          - created.changed
          - created.visibility_timeout == 120
          - created.message_retention_period == 86400
          - created.maximum_message_size == 1024
          - created.delay_seconds == 30
          - created.receive_message_wait_time_seconds == 20
          - created.policy.Statement[0].Principal.AWS == 'arn:aws:iam::111122223333:root'
          - created.redrive_policy.deadLetterTargetArn == dead.queue_arn
          - "created.tags == {'team': 'orders', 'stage': 'test'}"

    - name: The same again, at another node
      community.aws.sqs_queue:
        <<: *orders
        endpoint_url: "{{ endpoints[-1] }}"
      register: again

    - name: Other values
      community.aws.sqs_queue:
        name: "{{ orders }}"
        visibility_timeout: 60
        tags: {team: billing}
      register: changed

    # The module's documentation takes the policy away like this. AWS rejects it, in these words.
    - name: An empty redrive policy is rejected
      community.aws.sqs_queue:
        name: "{{ orders }}"
        redrive_policy: {}
      register: rejected
      failed_when: >-
        'Value {} for parameter RedrivePolicy is invalid. Reason: Redrive policy does not contain
        mandatory attribute: maxReceiveCount.' not in rejected.msg

    - name: A FIFO queue of high throughput
      community.aws.sqs_queue: &fifo
        name: "{{ run }}"
        queue_type: fifo
        content_based_deduplication: true
        deduplication_scope: messageGroup
        fifo_throughput_limit: perMessageGroupId
      register: fifo

    - name: The same FIFO queue again
      community.aws.sqs_queue: *fifo
      register: fifo_again

    - name: Only what differs is a change
      ansible.builtin.assert:
        that:
          - not again.changed
          - changed.changed
          - changed.visibility_timeout == 60
          - changed.delay_seconds == 30
          - changed.redrive_policy.maxReceiveCount == 5
          - "changed.tags == {'team': 'billing'}"
          - fifo.changed
          - fifo.name == run + '.fifo'
          - fifo.deduplication_scope == 'messageGroup'
          - not fifo_again.changed

    - name: The queues are deleted
      community.aws.sqs_queue:
        name: "{{ item }}"
        state: absent
      loop: ["{{ orders }}", "{{ run }}-dead", "{{ run }}.fifo"]
      register: deleted

    - name: A deleted queue is deleted
      community.aws.sqs_queue:
        name: "{{ orders }}"
        state: absent
      register: deleted_again

    - name: Only queues that exist are deleted
      ansible.builtin.assert:
        that:
          - deleted.results | map(attribute='changed') is all
          - not deleted_again.changed
